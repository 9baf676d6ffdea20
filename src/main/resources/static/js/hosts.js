// Optional: keeps the typed hosts in this tab while the user changes answers. The start page clears them.
(() => {
  const KEY = 'hosts';
  const form = document.querySelector('form.inventory');
  // Unless the page came with examples, its values are the user's.
  const examples = form.hasAttribute('data-examples');
  const fields = [...form.querySelectorAll('input[type=text], textarea')];
  // A host that runs something else now is another one.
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
      // A browser that keeps nothing shows examples again.
    }
  });
})();
