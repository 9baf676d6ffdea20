// Shows the result around the same form, so that earlier files stay. They are only in this page's memory.
(() => {
  const form = document.getElementById('review');
  const list = document.getElementById('kept');
  let kept = [];

  async function masked(file) {
    const bytes = new Uint8Array(await file.arrayBuffer());
    const encoding = bytes[0] === 0xff ? 'utf-16le' : bytes[0] === 0xfe ? 'utf-16be' : 'utf-8';
    const text = form.mask(new TextDecoder(encoding).decode(bytes));
    return { text, file: new File([text], file.name) };
  }

  function showKept() {
    list.replaceChildren(...kept.map((one) => {
      const item = document.createElement('li');
      const remove = Object.assign(document.createElement('button'), { type: 'button', className: 'outline', textContent: list.dataset.remove });
      remove.setAttribute('aria-label', `${list.dataset.remove}: ${one.file.name}`);
      remove.addEventListener('click', () => {
        kept = kept.filter((other) => other !== one);
        showKept();
        form.elements.files.focus();
      });
      item.append(one.file.name, remove);
      return item;
    }));
  }

  // Returns false if the response is no review, such as an error page.
  function show(html) {
    const page = new DOMParser().parseFromString(html, 'text/html');
    const next = page.querySelector('.main.review');
    if (!next) {
      return false;
    }
    document.querySelector('.main.review').replaceWith(next);
    next.querySelector('#review').replaceWith(form);
    next.querySelector('#go-back')?.remove();
    next.querySelectorAll('[data-kept]').forEach((heading) => { heading.textContent = heading.dataset.kept; });
    document.getElementById('keeps').hidden = false;
    document.title = page.title;
    window.scrollTo(0, 0);
    next.querySelector('[role=alert][tabindex], h1').focus();
    return true;
  }

  form.addEventListener('submit', async (event) => {
    event.preventDefault();
    const chosen = [...form.elements.files.files];
    const all = [...kept.map((one) => one.file), ...chosen];
    const tooMuch = all.length > 64 || all.reduce((size, file) => size + file.size, form.elements.paste.value.length) > 2 * 1024 * 1024;
    document.getElementById('too-much').hidden = !tooMuch;
    if (tooMuch) {
      return;
    }
    // Each host has a file of the same name, so only an exact copy is dropped.
    const added = await Promise.all(chosen.map(masked));
    kept.push(...added.filter((one) => !kept.some((old) => old.file.name === one.file.name && old.text === one.text)));
    form.elements.files.value = '';
    showKept();
    const html = await fetch(form.action, { method: 'POST', body: new FormData(form), headers: { Accept: 'text/html' } })
      .then((response) => response.text(), () => '');
    if (!show(html)) {
      form.submit();
    }
  });
  form.addEventListener('formdata', ({ formData }) => {
    formData.delete('files');
    kept.forEach((one) => formData.append('files', one.file));
  });
})();
