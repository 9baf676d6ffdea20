// This optional script reports failed updates, keeps dependent inputs in step, and marks
// the topic that the user is reading.
(() => {
  const say = (trouble) => {
    if (trouble === null && document.activeElement?.id === 'retry') {
      document.querySelector('#sofar').focus();
    }
    for (const element of document.querySelectorAll('[data-trouble]')) {
      element.hidden = trouble === null || ![trouble, 'any'].includes(element.dataset.trouble);
    }
  };

  const on = (event, listener) => document.addEventListener('htmx:' + event, listener);

  // An update can start after a click on a button, whose address htmx would then use instead of the form's.
  on('configRequest', ({ detail }) => { detail.path = detail.elt.getAttribute('action'); });
  on('afterRequest', (event) => event.detail.successful && say(null));
  // An answer can unfold a topic's assumptions. After that, the user can fold them again.
  const unfolded = () => [...document.querySelectorAll('.opens')].map((state) => state.closest('details'));
  let seen = [];
  on('beforeRequest', () => { seen = unfolded(); });
  on('afterSettle', () => unfolded().filter((line) => !seen.includes(line)).forEach((line) => { line.open = true; }));
  on('responseError', (event) => say(event.detail.xhr.status === 429 ? 'limit' : 'server'));
  on('sendError', () => say('network'));
  on('timeout', () => say('network'));

  // A click states an answer, even the preselected one, for which browsers report no change.
  document.addEventListener('click', ({ target }) => {
    const field = target.type === 'radio' ? target.form?.elements.preselected : null;
    const untouched = field?.value.split(' ') ?? [];
    if (untouched.includes(target.name)) {
      field.value = untouched.filter((name) => name !== target.name).join(' ');
      if (target.defaultChecked) {
        target.dispatchEvent(new Event('change', { bubbles: true }));
      }
    }
  });

  // A typed size selects its range, and choosing a range clears the size.
  const size = document.querySelector('#databaseSizeGb');
  on('afterSettle', () => {
    const range = document.getElementById(`workload-${document.querySelector('[data-range]')?.dataset.range}`);
    if (range && size.value) {
      range.checked = true;
    }
  });
  on('afterSettle', () => {
    if (size) {
      size.ariaInvalid = document.querySelector('.exact .wrong') ? 'true' : null;
    }
  });
  document.addEventListener('change', ({ target }) => {
    if (target.name === 'workload') {
      size.value = '';
    }
  });

  // Only the page with every question has these links.
  const topics = [...document.querySelectorAll('.topics a')];
  const markTopic = () => {
    const begun = topics.filter((link) => document.querySelector(link.hash).getBoundingClientRect().top < innerHeight / 3);
    topics.forEach((link) => { link.ariaCurrent = link === (begun.at(-1) ?? topics[0]) ? 'true' : null; });
  };
  addEventListener('scroll', markTopic, { passive: true });
  markTopic();
})();
