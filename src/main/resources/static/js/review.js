// Files can hold passwords, so the browser must not store them. They stay because this page does:
// results, checks and languages load into it, and other links open a new tab.
(() => {
  let form = document.getElementById('review');
  const { mask, keptFiles } = form;
  const first = { address: location.pathname };
  // The history entries since this page loaded. Each has an address, or the request of a review.
  const entries = new Map();
  let current = first;
  let reading = Promise.resolve();

  const enter = (way, entry) => {
    const id = Math.random();
    entries.set(id, entry);
    history[way](id, '', entry.address);
  };

  async function load({ address, request }) {
    const response = await fetch(address, { method: request ? 'POST' : 'GET', body: request, headers: { Accept: 'text/html' } });
    const page = new DOMParser().parseFromString(await response.text(), 'text/html');
    if (!page.querySelector('.main.review')) {
      throw new Error(response.statusText);
    }
    page.querySelector('#go-back')?.remove();
    page.querySelectorAll('[data-kept]').forEach((heading) => { heading.textContent = heading.dataset.kept; });
    return { body: page.body, title: page.title, lang: page.documentElement.lang };
  }

  function adopt(next) {
    next.querySelectorAll('textarea, input[type=text]').forEach((field) => { field.value = form.elements[field.name].value; });
    form = next;
    // Otherwise, the browser saves the paste with its history.
    form.autocomplete = 'off';
    form.querySelector('#masked').hidden = false;
    keptFiles.list(form);
  }

  async function show(entry) {
    entry.page ??= await load(entry);
    current.scrolled = scrollY;
    current = entry;
    document.body = entry.page.body;
    document.title = entry.page.title;
    document.documentElement.lang = entry.page.lang;
    adopt(document.getElementById('review') ?? form);
    const start = document.querySelector('[role=alert][tabindex], h1');
    start.tabIndex = -1;
    start.focus({ preventScroll: true });
    scrollTo(0, entry.scrolled ?? 0);
  }

  async function visit(entry) {
    entry.page = await load(entry);
    enter('pushState', entry);
    await show(entry);
  }

  async function translate(address) {
    await fetch(address);
    const page = await load(current);
    entries.forEach((entry) => { entry.page = null; });
    current.page = page;
    await show(current);
  }

  function request() {
    const fields = new FormData(form);
    fields.set('paste', mask(form.elements.paste.value));
    fields.delete('files');
    keptFiles.all().forEach(({ name, text }) => fields.append('files', new File([text], name)));
    return fields;
  }

  function complain(id) {
    form.querySelectorAll('.error').forEach((error) => { error.hidden = error.id !== id; });
  }

  document.addEventListener('change', ({ target }) => {
    if (target === form.elements.files) {
      const chosen = [...target.files];
      reading = reading.then(() => keptFiles.add(chosen, mask)).catch(() => complain('failed')).then(() => {
        target.value = '';
        keptFiles.list(form);
      });
    }
  });

  document.addEventListener('submit', async (event) => {
    event.preventDefault();
    await reading;
    const files = keptFiles.all();
    const tooMuch = files.length > 64 || files.reduce((size, file) => size + (file.size ?? file.text.length), form.elements.paste.value.length) > 2 * 1024 * 1024;
    complain(tooMuch ? 'too-much' : '');
    if (!tooMuch) {
      await visit({ address: '/review', request: request() }).catch(() => complain('failed'));
    }
  });

  document.addEventListener('click', (event) => {
    const link = event.target.closest('a[href]:not([download], [href^="#"])');
    const holdsInput = keptFiles.all().length > 0 || current.request || form.elements.paste.value !== form.elements.paste.defaultValue;
    if (!link || !holdsInput || event.ctrlKey || event.metaKey || event.shiftKey) {
      return;
    }
    if (link.hreflang) {
      event.preventDefault();
      translate(link.href).catch(() => complain('failed'));
    } else if (link.origin === location.origin && /^\/review(\/checks\/|$)/.test(link.pathname)) {
      event.preventDefault();
      visit({ address: link.pathname }).catch(() => open(link.href));
    } else {
      link.target = '_blank';
    }
  });

  addEventListener('popstate', ({ state }) => {
    if (entries.has(state)) {
      show(entries.get(state));
    } else if (state === null) {
      // A link to a place on the page has added this entry.
      enter('replaceState', current);
    } else {
      location.reload();
    }
  });

  history.scrollRestoration = 'manual';
  first.page = { body: document.body, title: document.title, lang: document.documentElement.lang };
  enter('replaceState', first);
  adopt(form);
})();
