// This optional script handles two cases that htmx has no attribute for. The script
// reports failed requests and stops an older request from overwriting a newer page.
(() => {
  let restoring;

  const say = (trouble) => {
    if (trouble === null && document.activeElement?.id === 'retry') {
      document.querySelector('#sofar').focus();
    }
    for (const element of document.querySelectorAll('[data-trouble]')) {
      element.hidden = trouble === null || ![trouble, 'any'].includes(element.dataset.trouble);
    }
  };

  const on = (event, listener) => document.addEventListener('htmx:' + event, listener);

  on('afterRequest', (event) => event.detail.successful && say(null));
  // An answer can unfold another question. After that, the user can fold it again.
  const unfolded = () => [...document.querySelectorAll('.unfolded')].map((state) => state.closest('details'));
  let seen = [];
  on('beforeRequest', () => { seen = unfolded(); });
  on('afterSettle', () => unfolded().filter((line) => !seen.includes(line)).forEach((line) => { line.open = true; }));
  on('responseError', (event) => say(event.detail.xhr.status === 429 ? 'limit' : 'server'));
  on('sendError', () => say('network'));
  on('timeout', () => say('network'));

  // A typed size selects its range, and choosing a range clears the size.
  on('afterSettle', () => {
    const range = document.getElementById(`workload-${document.querySelector('[data-range]')?.dataset.range}`);
    if (range && document.querySelector('#databaseSizeGb').value) {
      range.checked = true;
    }
  });
  document.addEventListener('change', ({ target }) => {
    if (target.name === 'workload') {
      document.querySelector('#databaseSizeGb').value = '';
    }
  });

  // Keep the links in sync with the current answers.
  const carry = () => {
    const answers = new URLSearchParams(new FormData(document.querySelector('#questions')));
    // Host names and addresses never go into a link.
    for (const field of document.querySelectorAll('#questions :is([data-private], [name=_csrf])')) {
      answers.delete(field.name);
    }
    for (const link of document.querySelectorAll('header nav a:not([hreflang], [data-plain]), footer a')) {
      link.search = answers;
    }
  };
  // Update the links immediately, because the user might leave before the server
  // responds.
  document.addEventListener('change', carry);
  on('pushedIntoHistory', () => {
    for (const link of document.querySelectorAll('a[hreflang]')) {
      link.search = new URLSearchParams({ back: location.pathname + location.search });
    }
  });

  // On Back or Forward, discard pending requests so that the latest navigation wins.
  on('historyCacheMiss', (event) => {
    restoring?.abort();
    restoring = event.detail.xhr;
    restoring.onerror = () => location.reload();
    htmx.trigger('#questions', 'htmx:abort');
  });
  on('historyRestore', () => { restoring = undefined; });
  // A recent answer might still be queued, but it belongs to the page that the user is
  // leaving.
  on('beforeRequest', (event) => restoring && event.preventDefault());
  on('historyCacheMissLoadError', () => location.reload());
})();
