// This optional script updates the rows and the preview without a page load.
(() => {
  const ROW = /^(hosts|standby)(\[|Suggested|Later)/;
  const IN_ROW = /^(hosts|standby)-(\d+)-(.+)/;
  const form = document.querySelector('form.inventory');
  // An empty field only gets an error after a refusal, and then keeps it until the user types in it.
  const marked = () => [...form.querySelectorAll('.entries [aria-invalid]:not([data-edited])')].map(({ id }) => id);
  const data = (ids = marked()) => new URLSearchParams([...new FormData(form), ['marked', ids.join(' ')]]);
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

  const setError = (input, text) => {
    const field = input.closest('.field');
    const shown = field.querySelector('.error');
    if (shown?.textContent === text) {
      return;
    }
    shown?.remove();
    input.ariaInvalid = text ? 'true' : null;
    input.setAttribute('aria-describedby', `${input.id}-${text ? 'error' : 'hint'}`);
    if (text) {
      const error = field.appendChild(Object.assign(document.createElement('p'), { className: 'error', id: `${input.id}-error` }));
      error.append(Object.assign(document.createElement('span'), { textContent: text }));
    }
  };

  const showErrors = (page) => {
    const fresh = page.querySelector('#errors-now').content.querySelector('#summary');
    const errors = new Map([...fresh?.querySelectorAll('li a') ?? []].map((link) => [link.getAttribute('href').slice(1), link.dataset.error]));
    form.querySelectorAll('.field > :is([type=text], textarea), .field[id]').forEach((input) => setError(input, errors.get(input.id)));
    form.querySelector('#general').replaceChildren(...[...fresh?.querySelectorAll('[data-general]') ?? []]
      .map(({ textContent }) => Object.assign(document.createElement('p'), { className: 'wrong', textContent })));
    // A summary that appeared while the user types would move the whole form.
    const summary = document.querySelector('#summary');
    if (!fresh) {
      summary?.remove();
      document.title = document.title.replace(form.dataset.errorTitle, '');
    } else if (summary && summary.textContent !== fresh.textContent) {
      summary.replaceChildren(...fresh.childNodes);
    }
    page.querySelector('#errors-now').remove();
  };

  const lines = () => [...form.querySelectorAll('#file-text code')];
  // A long file can have its first address far below the top.
  const showChange = (before) => {
    const text = form.querySelector('#file-text');
    const changed = lines().filter(({ textContent }) => !before.has(textContent));
    const offset = (line) => line.getBoundingClientRect().top - text.getBoundingClientRect().top;
    const height = Math.min(text.clientHeight, form.querySelector('.take').getBoundingClientRect().top - text.getBoundingClientRect().top);
    if (changed.length && !changed.some((line) => offset(line) >= 0 && offset(line) + line.offsetHeight <= height)) {
      text.scrollTop += offset(changed.find((line) => line.querySelector('.typed')) ?? changed[0]) - height / 3;
    }
  };

  // Replaces parts of the form, and leaves the reader where they were in the preview, unless its change is out of sight.
  const keepingPlace = (replace, twinOf = (id) => document.getElementById(id)) => {
    const [path, scrolled] = [form.querySelector('#file-preview h2').textContent, form.querySelector('#file-text').scrollTop];
    const { checked } = form.elements.reasons;
    const before = new Set(lines().map(({ textContent }) => textContent));
    const needs = form.querySelector('#needs')?.open;
    const active = document.activeElement;
    const { id, selectionStart, selectionEnd } = active;
    const wasInPreview = active.closest('#file-preview');
    replace();
    form.elements.reasons.checked = checked;
    if (form.querySelector('#file-preview h2').textContent === path) {
      form.querySelector('#needs')?.toggleAttribute('open', Boolean(needs));
      form.querySelector('#file-text').scrollTop = scrolled;
      showChange(before);
    }
    form.dispatchEvent(new Event('updated', { bubbles: true }));
    const twin = twinOf(id) ?? (wasInPreview && form.querySelector('#file-text'));
    const focused = active.isConnected ? active : twin;
    if (focused && focused !== document.activeElement) {
      focused.focus({ preventScroll: true });
      if (typeof selectionStart === 'number') {
        focused.setSelectionRange(selectionStart, selectionEnd);
      }
    }
  };

  // An update between a press and its release would swallow the click.
  let released;
  form.addEventListener('pointerdown', ({ target }) => {
    if (target.closest('button')) {
      released = new Promise((resolve) => ['pointerup', 'pointercancel']
        .forEach((end) => addEventListener(end, () => setTimeout(resolve), { once: true })));
    }
  });

  let pause;
  let drawn = 0;
  const draw = (delay = 400, refused = false) => {
    const turn = ++drawn;
    clearTimeout(pause);
    pause = setTimeout(async () => {
      const page = await post('/hosts/drawing', refused ? data(['all']) : data()).catch(() => null);
      await released;
      if (turn !== drawn) {
        return;
      }
      if (!page) {
        form.querySelector('#stale').hidden = false;
        return;
      }
      keepingPlace(() => {
        // Copy stays, so that an update neither swallows a click nor hides its result.
        page.querySelector('#copy-file').replaceWith(form.querySelector('#copy-file'));
        showErrors(page);
        [...page.body.children].forEach((part) => document.getElementById(part.id).replaceWith(part));
      });
      if (refused) {
        form.querySelectorAll('[data-edited]').forEach((field) => delete field.dataset.edited);
        form.querySelector('#stand-ins')?.focus();
      }
    }, delay);
  };
  form.addEventListener('uncopied', () => (form.elements.hostList.value.trim() ? refresh() : draw(0, true)));

  // Rows move up after a removed one. Returns nothing for the removed row's own fields.
  const idWithout = (removed, id) => {
    const [, site, gone] = removed?.match(/^(\w+)\[(\d+)]$/) ?? [];
    const [, own, row, field] = id.match(IN_ROW) ?? [];
    if (!site || own !== site || Number(row) < gone) {
      return id;
    }
    return row === gone ? '' : `${site}-${row - 1}-${field}`;
  };

  // Finds a field again after an update, which can move its machine to another row.
  const twins = (body) => (id) => {
    const [, site, row, field] = id.match(IN_ROW) ?? [];
    const address = body.get(`${site}[${row}].address`);
    const moved = idWithout(body.get('editHosts'), id);
    const same = [...form.querySelectorAll('[type=text][name$="].address"]')].filter(({ defaultValue }) => address && defaultValue === address);
    return document.getElementById(moved && same.length === 1 ? same[0].id.replace(/address$/, field) : moved);
  };

  // One update runs at a time, and keeps what the user types meanwhile.
  let updates = Promise.resolve();
  const update = (prepare) => {
    updates = updates.catch(() => {}).then(async () => {
      const state = (field) => (['checkbox', 'radio'].includes(field.type) ? 'checked' : 'value');
      const sent = new Map([...form.querySelectorAll(':is(input, select, textarea)[id]')].map((field) => [field, field[state(field)]]));
      const body = data();
      prepare(body);
      body.set('marked', marked().map((id) => idWithout(body.get('editHosts'), id)).join(' '));
      const twinOf = twins(body);
      // This brings a newer preview than one that is still on its way.
      drawn++;
      const page = await post('/advice/hosts', body);
      const fresh = page.querySelector('form.inventory:has(#file-preview)').childNodes;
      const open = [...form.querySelectorAll('details[id][open]')];
      keepingPlace(() => {
        form.replaceChildren(...fresh);
        showErrors(form);
        open.forEach((fold) => twinOf(fold.id)?.setAttribute('open', ''));
        for (const [field, value] of sent) {
          const twin = twinOf(field.id);
          if (twin && field[state(field)] !== value) {
            twin[state(field)] = field[state(field)];
            draw();
          }
        }
      }, twinOf);
    });
    return updates;
  };
  // If this fails, the button and the next submission still do the same work.
  const refresh = () => update((body) => body.set('showHosts', 'yes')).catch(() => draw());

  form.addEventListener('input', ({ target, inputType }) => {
    if (target.id === 'reasons') {
      return;
    }
    target.dataset.edited = '';
    const pasted = inputType === 'insertFromPaste' && ['hostList', 'standbyHosts'].includes(target.id);
    (pasted || target.matches('select, .roles input, [name=keptHost]') ? refresh : draw)();
    form.querySelector(`[data-shows="${target.id}"]`)?.replaceChildren(target.value);
  });
  // Several cells are a list, even if they are pasted into one row's field.
  form.addEventListener('paste', (event) => {
    const text = event.clipboardData.getData('text').trim();
    if (/^hosts-\d+-(name|address)$/.test(event.target.id) && /[\t\n]/.test(text) && !form.elements.hostList.value.trim()) {
      event.preventDefault();
      form.elements.hostList.value = text;
      refresh();
    }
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
    if (['shownFile', 'shownHost'].includes(button?.name)) {
      event.preventDefault();
      form.querySelector(`input[name=${button.name}]`).value = button.value;
      draw(0);
      return;
    }
    if (button?.matches('.take > button')) {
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
      // The user can have moved on to a field meanwhile.
      if (button.name === 'editHosts' && !document.activeElement.matches('input, textarea, select')) {
        const site = button.id === 'reassign' ? 'hosts' : button.value.replace(/\[.*/, '');
        const row = [...form.querySelectorAll(`.host:has(.roles) [id^=${site}-][id$=-name]`)].pop();
        (site === button.value ? row : document.getElementById(`add-${site}`))?.focus();
      }
    }, () => {
      offline = true;
      form.requestSubmit(button);
    });
  });
})();
