// This optional script remembers the host details entered in this tab while the user
// changes answers. The start page clears these details.
(() => {
  const KEY = 'hosts';
  const form = document.querySelector('form.inventory');
  // The user entered these values, unless the page loaded with examples.
  const examples = form.hasAttribute('data-examples');
  const fields = [...form.querySelectorAll('input[type=text], textarea')];
  // A host whose roles have changed is treated as a different host.
  const key = (field) => `${field.closest('[data-host]')?.dataset.host ?? ''} ${field.name}`;

  const read = () => {
    try {
      return JSON.parse(sessionStorage.getItem(KEY)) ?? {};
    } catch {
      return {};
    }
  };

  if (examples) {
    const kept = read();
    for (const field of fields) {
      field.value = kept[key(field)] ?? field.value;
      if (field.value !== field.defaultValue) {
        field.closest('#optional')?.setAttribute('open', '');
      }
    }
  }

  addEventListener('pagehide', () => {
    const kept = read();
    for (const field of fields) {
      kept[key(field)] = examples && field.value === field.defaultValue ? undefined : field.value;
    }
    try {
      sessionStorage.setItem(KEY, JSON.stringify(kept));
    } catch {
      // If storage is disabled, the page shows the examples again.
    }
  });
})();
