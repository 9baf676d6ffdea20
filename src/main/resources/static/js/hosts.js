// This optional script updates the rows and the preview without a page load.
(() => {
  const ROW = /^(hosts|standby)(\[|Suggested|Later)/;
  const form = document.querySelector('form.inventory');
  const data = () => new URLSearchParams(new FormData(form));
  const post = async (path, body) => {
    const answer = await fetch(path, { method: 'POST', body, headers: { Accept: 'text/html' } });
    if (!answer.ok) {
      throw new Error(answer.statusText);
    }
    return new DOMParser().parseFromString(await answer.text(), 'text/html');
  };

  // Without this script, the page can't know what the user types, so Share always offers to withhold it.
  const offerAddresses = () => {
    const choice = form.querySelector('#share-addresses');
    const harmless = choice.dataset.harmless.split(' ');
    const own = [...form.querySelectorAll('.entries :is([type=text], textarea, [name=vip])')].some(({ name, value }) => value.trim() && !harmless.includes(name));
    choice.hidden = !own;
    form.querySelector('#share-means').hidden = own;
    const addresses = [...form.querySelectorAll('[type=text][name$=".address"]')].some(({ value }) => value.trim());
    form.querySelector('#my-addresses').hidden = !addresses;
    form.querySelector('#my-entries').hidden = addresses;
  };
  ['input', 'updated', 'pageshow'].forEach((type) => addEventListener(type, offerAddresses));

  let pause;
  let drawn = 0;
  const draw = () => {
    const turn = ++drawn;
    clearTimeout(pause);
    pause = setTimeout(() => post('/hosts/drawing', data()).then((page) => {
      if (turn === drawn) {
        const open = form.querySelector('#outcome [open]')?.id;
        const focused = document.activeElement.closest('#outcome details')?.id;
        form.querySelector('#outcome').replaceWith(page.querySelector('#outcome'));
        document.getElementById(open)?.setAttribute('open', '');
        document.getElementById(focused)?.firstElementChild.focus();
      }
    }, () => {}), 400);
  };

  // One update runs at a time, and keeps what the user types meanwhile.
  let updates = Promise.resolve();
  const update = (prepare) => {
    updates = updates.catch(() => {}).then(async () => {
      const state = (field) => (['checkbox', 'radio'].includes(field.type) ? 'checked' : 'value');
      const sent = new Map([...form.querySelectorAll(':is(input, select, textarea)[id]')].map((field) => [field, field[state(field)]]));
      const body = data();
      prepare(body);
      const page = await post('/advice/hosts', body);
      const fresh = page.querySelector('form.inventory:has(#sketch)').childNodes;
      const { id, selectionStart, selectionEnd } = document.activeElement;
      const open = [...form.querySelectorAll('details[id][open]')];
      form.replaceChildren(...fresh);
      open.forEach((fold) => document.getElementById(fold.id)?.setAttribute('open', ''));
      for (const [field, value] of sent) {
        const twin = document.getElementById(field.id);
        if (twin && field[state(field)] !== value) {
          twin[state(field)] = field[state(field)];
          draw();
        }
      }
      form.dispatchEvent(new Event('updated', { bubbles: true }));
      const focused = document.getElementById(id);
      focused?.focus({ preventScroll: true });
      if (typeof selectionStart === 'number') {
        focused?.setSelectionRange(selectionStart, selectionEnd);
      }
    });
    return updates;
  };
  // If this fails, the button and the next submission still do the same work.
  const refresh = () => update((body) => body.set('showHosts', 'yes')).catch(() => {});

  form.addEventListener('input', ({ target, inputType }) => {
    const pasted = inputType === 'insertFromPaste' && ['hostList', 'standbyHosts'].includes(target.id);
    (pasted || target.matches('select, .roles input, [name=keptHost]') ? refresh : draw)();
    form.querySelector(`[data-shows="${target.id}"]`)?.replaceChildren(target.value);
  });
  // Typed lines fill the rows before the user edits those, because they would replace the edits later.
  form.addEventListener('focusin', ({ target, relatedTarget }) => {
    if (relatedTarget && ROW.test(target.name ?? '') && form.elements.hostList.value !== form.elements.hostList.defaultValue) {
      refresh();
    }
  });
  let offline = false;
  form.addEventListener('submit', (event) => {
    const button = event.submitter;
    // A download leaves the page as it is, so the errors of the last attempt would stay.
    if (button?.name === 'files') {
      document.querySelectorAll('[role=alert], .field .error').forEach((error) => error.remove());
      form.querySelectorAll('[aria-invalid]').forEach((field) => field.removeAttribute('aria-invalid'));
      const commands = document.getElementById(`install-${button.value}`);
      commands.open = true;
      commands.scrollIntoView({ block: 'nearest' });
    }
    if (offline || !['showHosts', 'editHosts'].includes(button?.name)) {
      return;
    }
    event.preventDefault();
    // A second click on a button that the first one replaced must not remove another host.
    update((body) => body.set(button.isConnected ? button.name : 'showHosts', button.value)).then(() => {
      if (button.name === 'editHosts') {
        const site = button.value.replace(/\[.*/, '');
        const row = [...form.querySelectorAll(`.host:has(.roles) [id^=${site}-][id$=-name]`)].pop();
        (site === button.value ? row : document.getElementById(`add-${site}`))?.focus();
      }
    }, () => {
      offline = true;
      form.requestSubmit(button);
    });
  });
})();
