// This optional script remembers which reports this browser has shown. The list never
// leaves the browser.
(() => {
  const KEY = 'reports';
  const MOST = 8;

  const read = () => {
    try {
      const reports = JSON.parse(localStorage.getItem(KEY) ?? '[]');
      return Array.isArray(reports) ? reports.filter((report) => /^\/r\/[\w-]+$/.test(report?.path)) : [];
    } catch {
      return [];
    }
  };

  const write = (reports) => {
    try {
      localStorage.setItem(KEY, JSON.stringify(reports.slice(0, MOST)));
    } catch {
      // Storage is disabled, so the list stays empty.
    }
  };

  const others = read().filter((report) => report.path !== location.pathname);
  const shown = document.querySelector('[data-report]');
  if (shown) {
    const title = [shown.dataset.purpose, document.title.replace(/ · [^·]*$/, '')].filter(Boolean).join(' · ');
    const setup = [...document.querySelectorAll('.setup > *')].map((part) => part.textContent).join(', ');
    write([{ path: location.pathname, title, setup, created: document.querySelector('time').dateTime }, ...others]);
    document.querySelector('form.end')?.addEventListener('submit', () => write(others));
  } else if (document.querySelector('[data-gone]')) {
    write(others);
  }

  const seen = document.querySelector('#seen');
  if (seen && others.length > 0) {
    for (const report of others) {
      const link = document.createElement('a');
      link.href = report.path;
      link.textContent = report.title;
      const line = document.createElement('li');
      // Entries of earlier releases only have a title.
      const created = report.created && new Date(report.created).toLocaleString(document.documentElement.lang, { dateStyle: 'medium', timeStyle: 'medium' });
      const about = Object.assign(document.createElement('small'), { className: 'from', textContent: [created, report.setup].filter(Boolean).join(' · ') });
      line.append(link, about);
      seen.querySelector('ul').append(line);
    }
    seen.querySelector('button').addEventListener('click', () => {
      write([]);
      document.querySelector('#content').focus();
      seen.hidden = true;
    });
    seen.hidden = false;
  }
})();
