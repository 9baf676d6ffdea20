// Hides passwords before the files leave the browser. Line numbers stay the same.
(() => {
  const NAME = '[\\w.-]{0,40}(?:password|passwd|pass|pwd|secret|token)(?![\\w-])';
  // Each pattern keeps its first group and hides the rest. Its template says where the placeholder goes.
  const SECRETS = [
    [new RegExp(`([{,]\\s*["']?(?:${NAME}|auth)["']?\\s*:\\s*)(?:"(?:\\\\.|[^"\\\\])*"|'(?:''|[^'])*'|[^,}]+)`, 'gi'), '"%"'],
    [new RegExp(`^([\\s#;!>*-]{0,200}["']?(?:${NAME}|auth)["']?\\s*:[ \\t]*)\\S.*`, 'i')],
    [/^(\s{0,200}(?:export |- )?(?!VIP_(?:TRIGGER_)?KEY)\w{0,80}(?:PASSWORD|SECRET|TOKEN|_KEY)\w{0,40}\s*[=:]\s*)\S.*/],
    [/^(\s{0,200}- (["'])(?!VIP_(?:TRIGGER_)?KEY)\w{0,80}(?:PASSWORD|SECRET|TOKEN|_KEY)\w{0,40}=).*/, '%$2'],
    [/^(\s{0,200}repo\d*-[\w-]{0,40}(?:key|pass|token)[\w-]{0,20}\s*=\s*)\S.*/],
    [/(:\/\/[^\s?]{1,400}\?)[^\s"']+/g],
    [new RegExp(`(\\b${NAME}\\s*=\\s*)(?:"[^"]*"|'[^']*'|[^\\s"']+)`, 'gi')],
    [/(\b(?:auth_pass|stats\s+auth|insecure-password|Authorization:?)\s+)[^}]+/i, '% '],
    [/^(\s*user\s+\S+\s+password\s+)\S+/],
    [/(:\/\/)[^\s/@]+@/g, '%@'],
    [/(\s(?:-u|--user)[ =]?)["']?[^\s:"']+:[^\s"']+/g],
    [/^(\s{0,200}(?:export |- )?\w{0,80}USER(?:NAME)?\s*=\s*)[^\s:]+:.*/],
    // Lines of .pgpass and userlist.txt.
    [/^(\s{0,200}[^\s:=]+:(?:\d+|\*):[^\s:,]+:[^\s:,]+:).+/],
    [/^(\s{0,200}"[^"]*"\s+)".*/],
  ];

  const form = document.getElementById('review');
  const SAMPLES = form.dataset.samples.split(' ');
  const numbers = new Map();

  // The review only learns which secrets are the same, and whether a password is a well-known one.
  function placeholder(key, typed) {
    const secret = typed.trim().replace(/^(["'])(.*)\1,?$/, '$2');
    if (/^(<hidden(-sample)?(-\d+)?>|\$\{\w+\})$/.test(secret)) {
      return secret;
    }
    // Stars, YAML's blocks and its aliases don't show the value.
    if (/^(\*+|<.*>)$/.test(secret) || (/:\s*$/.test(key) && /^[|>*&]/.test(typed))) {
      return '<hidden>';
    }
    // Keepalived only reads eight characters.
    const read = /auth_pass\s/.test(key) ? secret.slice(0, 8) : secret;
    numbers.set(read, numbers.get(read) ?? numbers.size + 1);
    return `<hidden${/password/i.test(key) && SAMPLES.includes(secret.toLowerCase()) ? '-sample' : ''}-${numbers.get(read)}>`;
  }

  function hide(line, [pattern, template = '%']) {
    return line.replace(pattern, (all, key, quote) => {
      const secret = all.slice(key.length, template === '%$2' && all.endsWith(quote) ? -1 : undefined);
      return key + template.replace('$2', quote).replace('%', () => placeholder(key, secret));
    });
  }

  function mask(text) {
    let block = -1;
    let pem = false;
    return text.split(/\r\n|\r|\n/).map((line) => {
      if (pem || /^\s*-----BEGIN /.test(line)) {
        pem = !line.includes('-----END ');
        return '';
      }
      const indentation = line.search(/\S/);
      if (block >= 0 && (indentation > block || indentation < 0)) {
        return '';
      }
      // A YAML value can continue on more deeply indented lines.
      block = new RegExp(`^\\s*${NAME}\\s*:`, 'i').test(line) ? indentation : -1;
      // Comments often hold old passwords. Those that mark a file or an omission stay.
      const code = /^\s*[#;!]/.test(line) && /^#!\s?\/|\.\.\.|^\W*[\w./-]+\.\w+\W*$|^# ?(sudo )?(cat|patronictl|etcdctl) /.test(line)
        ? line : line.replace(/^(?!\[?[\w.-]+@)(|.*?\s)(?!;;\s*$|;;? (?:then|do|esac)\s*$)[#;](?![^"]*"\s*$).*/, '$1');
      return SECRETS.reduce(hide, code);
    }).join('\n');
  }

  form.mask = mask;
})();
