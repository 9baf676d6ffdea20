// Hides passwords before the files leave the browser. Line numbers stay the same.
(() => {
  const HIDDEN = '<hidden>';
  const NAME = '[\\w.-]{0,40}(?:password|passwd|pass|pwd|secret|token)(?![\\w-])';
  // Each pattern keeps its first group and hides the rest.
  const SECRETS = [
    [new RegExp(`([{,]\\s*["']?(?:${NAME}|auth)["']?\\s*:\\s*)(?:"(?:\\\\.|[^"\\\\])*"|'(?:''|[^'])*'|[^,}]+)`, 'gi'), `$1"${HIDDEN}"`],
    [new RegExp(`^([\\s#;!>*-]{0,200}["']?(?:${NAME}|auth)["']?\\s*:[ \\t]*)\\S.*`, 'i'), `$1${HIDDEN}`],
    [/^(\s{0,200}(?:export |- )?(?!VIP_(?:TRIGGER_)?KEY)\w{0,80}(?:PASSWORD|SECRET|TOKEN|_KEY)\w{0,40}\s*[=:]\s*)\S.*/, `$1${HIDDEN}`],
    [/^(\s{0,200}- (["'])(?!VIP_(?:TRIGGER_)?KEY)\w{0,80}(?:PASSWORD|SECRET|TOKEN|_KEY)\w{0,40}=).*/, `$1${HIDDEN}$2`],
    [/^(\s{0,200}repo\d*-[\w-]{0,40}(?:key|pass|token)[\w-]{0,20}\s*=\s*)\S.*/, `$1${HIDDEN}`],
    [/(:\/\/[^\s?]{1,400}\?)[^\s"']+/g, `$1${HIDDEN}`],
    [new RegExp(`(\\b${NAME}\\s*=\\s*)(?:"[^"]*"|'[^']*'|[^\\s"']+)`, 'gi'), `$1${HIDDEN}`],
    [/(\b(?:auth_pass|stats\s+auth|insecure-password|Authorization:?)\s+)[^}]+/i, `$1${HIDDEN} `],
    [/^(\s*user\s+\S+\s+password\s+)\S+/, `$1${HIDDEN}`],
    [/(:\/\/)[^\s/@]+@/g, `$1${HIDDEN}@`],
    [/(\s(?:-u|--user)[ =]?)["']?[^\s:"']+:[^\s"']+/g, `$1${HIDDEN}`],
  ];

  const form = document.getElementById('review');
  const SAMPLE = '<hidden-sample>';
  const SAMPLES = [SAMPLE, ...form.dataset.samples.split(' ')];

  // The review only learns that a password is one of the well-known ones.
  function marked(code, masked) {
    const password = /password["']?\s*[:=]\s*["']?([^\s"',}]+)["']?\s*(?:[,}]|$)/i.exec(code);
    return password && SAMPLES.includes(password[1].toLowerCase()) ? masked.replace(HIDDEN, SAMPLE) : masked;
  }

  function mask(text) {
    let block = -1;
    return text.split(/\r\n|\r|\n/).map((line) => {
      const indentation = line.search(/\S/);
      if (block >= 0 && (indentation > block || indentation < 0)) {
        return '';
      }
      // A YAML value can continue on more deeply indented lines.
      block = new RegExp(`^\\s*${NAME}\\s*:`, 'i').test(line) ? indentation : -1;
      // Comments often hold old passwords. Those that mark a file or an omission stay.
      const code = /^\s*[#;!]/.test(line) && /^#!\s?\/|\.\.\.|^\W*[\w./-]+\.\w+\W*$|^# ?(sudo )?(cat|patronictl|etcdctl) /.test(line)
        ? line : line.replace(/^(?!\[?[\w.-]+@)(|.*?\s)[#;](?![^"]*"\s*$).*/, '$1');
      return marked(code, SECRETS.reduce((masked, [secret, kept]) => masked.replace(secret, kept), code));
    }).join('\n');
  }

  // The field keeps what was typed. Only the request changes.
  form.addEventListener('formdata', ({ formData }) => formData.set('paste', mask(form.elements.paste.value)));
  form.mask = mask;
  document.getElementById('masked').hidden = false;
})();
