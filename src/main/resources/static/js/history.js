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
    write([{ path: location.pathname, title: document.title.replace(/ · [^·]*$/, '') }, ...others]);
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
      line.append(link);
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
