// Adds Copy buttons. Without this script, you select and copy the text by hand. The
// data-copy attribute selects the element to copy, and data-copy-file is the URL of a
// file. If that file depends on a form, data-copy-form has the form's id, and data-refused
// the label for a form that the server sends back.
(() => {
  // The request is synchronous, because Safari only allows copying during the click itself.
  const load = ({ copyFile, copyForm }) => {
    const form = document.getElementById(copyForm);
    const request = new XMLHttpRequest();
    request.open(form ? 'POST' : 'GET', copyFile, false);
    request.send(form && new URLSearchParams(new FormData(form)));
    if (request.status !== 200 || !request.getResponseHeader('Content-Type').startsWith('text/plain')) {
      throw Object.assign(new Error(request.statusText), { refused: [200, 400].includes(request.status) });
    }
    return request.responseText;
  };

  const read = (place) => {
    if (place.dataset.copyFile) {
      return load(place.dataset);
    }
    const source = place.parentElement.querySelector(place.dataset.copy);
    // A trailing newline would run a pasted command immediately.
    return source.value ?? source.textContent.trimEnd();
  };

  const write = async (text, button) => {
    try {
      await navigator.clipboard.writeText(text);
      return true;
    } catch {
      // The Clipboard API needs HTTPS. This older method also works over HTTP.
      const field = Object.assign(document.createElement('textarea'), { value: text });
      button.after(field);
      field.select();
      const copied = document.execCommand('copy');
      field.remove();
      button.focus();
      return copied;
    }
  };

  const addButtons = () => {
    for (const place of document.querySelectorAll('[data-copy]:empty, [data-copy-file]:empty')) {
      const button = document.querySelector('#copy-button').content.firstElementChild.cloneNode(true);
      const [ready, done, failed] = button.children;
      const refusal = place.dataset.refused ? button.appendChild(Object.assign(failed.cloneNode(), { textContent: place.dataset.refused })) : failed;
      const show = (label) => [...button.children].forEach((one) => { one.hidden = one !== label; });
      const reset = () => show(ready);
      button.addEventListener('click', async () => {
        // Screen readers should announce the result, but stay silent when a button is
        // added.
        button.setAttribute('aria-live', 'polite');
        try {
          show(await write(read(place), button) ? done : failed);
        } catch (error) {
          show(error.refused ? refusal : failed);
          place.dispatchEvent(new Event('uncopied', { bubbles: true }));
        }
        // On blur, the shorter label would move the next button away in the middle of its click.
        ['click', 'keydown'].forEach((type) => addEventListener(type, reset, { capture: true, once: true }));
      });
      place.append(button);
    }
  };

  addButtons();
  document.addEventListener('updated', addButtons);
})();
