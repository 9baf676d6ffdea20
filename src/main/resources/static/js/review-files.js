// Keeps the chosen files, with their passwords hidden, in this page's memory and nowhere else.
(() => {
  // The settings that tell one host's file from another's, without their ports.
  const HOST = /^(?:==> (?=[\w.-]+:)|[\s"'-]*(?:export )?(?:name|hostname|container_name|\w*connect_address|(?:ETCD|PATRONI)_NAME|\S*advertise.\w+.urls|trigger-value|router_id|unicast_src_ip)[\s"':=]+(?:https?:\/\/)?)([\w.-]+)/gim;
  const ARCHIVE = 'PK\x03\x04';
  let kept = [];

  function hostOf(text) {
    const marks = [...text.matchAll(HOST)].map((found) => found[1]);
    const priority = /^\s*unicast_src_ip/m.test(text) ? null : text.match(/^\s*(priority\s+\d+)/m);
    return [...new Set(priority ? [...marks, priority[1]] : marks)];
  }

  // The corrected line can be one of these settings, so most of them are enough.
  function replaces(next, old) {
    const shared = next.host.filter((mark) => old.host.includes(mark)).length;
    const all = Math.max(next.host.length, old.host.length);
    return next.name === old.name && (all === 0 || shared > all / 2);
  }

  async function read(file, mask) {
    // An archive can't be masked, so only its kind is sent.
    if (/\.(zip|tar|t?gz|xz|bz2|zst|7z|rar)$/i.test(file.name) || await file.slice(0, 4).text() === ARCHIVE) {
      return { name: file.name, text: ARCHIVE, host: [] };
    }
    // A file that is too large stays too large, without being read.
    if (file.size > 2 * 1024 * 1024) {
      return { name: file.name, text: '', size: file.size, host: [] };
    }
    const bytes = new Uint8Array(await file.arrayBuffer());
    const encoding = { 0xff: 'utf-16le', 0xfe: 'utf-16be' }[bytes[0]] ?? 'utf-8';
    const text = mask(new TextDecoder(encoding).decode(bytes));
    return { name: file.name, text, host: hostOf(text) };
  }

  // The review numbers files of the same name in the same way.
  function label(file, place) {
    const copy = kept.slice(0, place + 1).filter((other) => other.name === file.name).length;
    return file.name + (copy > 1 ? ` (${copy})` : '') + (file.host.length ? `: ${file.host.slice(0, 2).join(', ')}` : '');
  }

  function list(form) {
    const items = form.querySelector('#kept');
    items.replaceChildren(...kept.map((file, place) => {
      const item = document.createElement('li');
      const remove = Object.assign(document.createElement('button'), { type: 'button', className: 'outline', textContent: items.dataset.remove });
      remove.setAttribute('aria-label', `${items.dataset.remove}: ${label(file, place)}`);
      remove.addEventListener('click', () => {
        kept = kept.filter((other) => other !== file);
        list(form);
        form.elements.files.focus();
      });
      item.append(label(file, place), file.replaced ? ` (${items.dataset.replaced})` : '', remove);
      return item;
    }));
    form.querySelector('#keeps').hidden = kept.length === 0;
  }

  async function add(files, mask) {
    const earlier = [...kept];
    for (const next of await Promise.all(files.map((file) => read(file, mask)))) {
      const place = kept.findIndex((old) => earlier.includes(old) && replaces(next, old));
      kept.splice(place < 0 ? kept.length : place, 1, { ...next, replaced: place >= 0 });
    }
  }

  document.getElementById('review').keptFiles = { add, list, all: () => kept };
})();
