// This optional script remembers which reports this browser has shown. The list never
// leaves the browser.
(() => {
  const KEY = 'reports';
  const DELETING = 'deleting';
  // The browser's own reports are never dropped, because nothing else lists them.
  const MOST_VIEWED = 8;

  const read = () => {
    try {
      const reports = JSON.parse(localStorage.getItem(KEY) ?? '[]');
      return Array.isArray(reports) ? reports.filter((report) => /^\/r\/[\w-]+$/.test(report?.path)) : [];
    } catch {
      return [];
    }
  };

  const write = (reports) => {
    const dropped = reports.filter((report) => report.mine === false).slice(MOST_VIEWED);
    try {
      localStorage.setItem(KEY, JSON.stringify(reports.filter((report) => !dropped.includes(report))));
    } catch {
      // Storage is disabled, so the list stays empty.
    }
  };

  const others = read().filter((report) => report.path !== location.pathname);
  const shown = document.querySelector('[data-report]');
  if (shown) {
    const title = [shown.dataset.purpose, document.title].filter(Boolean).join(' · ');
    const setup = [...document.querySelectorAll('.setup > *')].map((part) => part.textContent).join(', ');
    const mine = shown.dataset.mine === 'true' || read().some((report) => report.path === location.pathname && report.mine);
    write([{ path: location.pathname, title, setup, created: shown.dataset.created, mine, revision: shown.dataset.revision === 'true' }, ...others]);
    // A deletion can fail, so only the page that confirms it removes the entry.
    document.querySelector('#delete')?.addEventListener('submit', () => sessionStorage.setItem(DELETING, location.pathname));
  } else if (document.querySelector('[data-gone]')) {
    write(others);
  } else if (document.querySelector('[data-deleted]')) {
    write(others.filter((report) => report.path !== sessionStorage.getItem(DELETING)));
  }

  const seen = document.querySelector('#seen');
  if (seen && others.length > 0) {
    // Opening a report moves it to the front of the storage, but not of this list.
    for (const report of others.toSorted((one, other) => (Date.parse(other.created) || 0) - (Date.parse(one.created) || 0))) {
      const link = document.createElement('a');
      link.href = report.path;
      link.textContent = report.title;
      const line = document.createElement('li');
      // Entries of earlier releases only have a title.
      const created = report.created && new Date(report.created).toLocaleString(document.documentElement.lang, { dateStyle: 'medium', timeStyle: 'medium' });
      const about = Object.assign(document.createElement('small'), { className: 'from', textContent: [report.mine && seen.dataset.mine, report.revision && seen.dataset.revision, created, report.setup].filter(Boolean).join(' · ') });
      line.append(link, about);
      seen.querySelector('ul').append(line);
    }
    seen.querySelector('button').addEventListener('click', () => {
      write([]);
      document.querySelector('#content').focus();
      seen.querySelector('ul').replaceChildren();
    });
  }
})();
