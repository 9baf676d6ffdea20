// Hides passwords before the files leave the browser, and keeps their syntax. No line is cut, blanked or joined.
// In a secret or a comment, the characters that a parser acts on stay, and each stretch between them becomes a filler.
(() => {
  const NAME = String.raw`[\w.-]{0,40}(?:password|passwd|pass|pwd|secret|token)(?![\w-])`;
  const VARIABLE = String.raw`(?!VIP_(?:TRIGGER_)?KEY)\w{0,80}(?:PASSWORD|SECRET|TOKEN|_KEY)\w{0,40}`;
  const WORD = String.raw`(?:"(?:\\.|[^"\\])*"?|'(?:''|[^'])*'?|[^\s"'])[^\s]*`;
  const pattern = (flags) => (...text) => new RegExp(String.raw(...text), flags);
  // Each pattern keeps its first group and hides the rest.
  const SECRETS = [
    pattern('gi')`([{,]\s*["']?(?:${NAME}|auth)["']?\s*:\s*)(?:"(?:\\.|[^"\\])*"|'(?:''|[^'])*'|\$\{\w+\}|[^,}])+`,
    pattern('gi')`^([\s#;!>*-]{0,200}["']?(?:${NAME}|auth)["']?\s*:[ \t]*)\S.*`,
    pattern('g')`^(\s{0,200}- ["']${VARIABLE}=).*`,
    /^(\s{0,200}repo\d*-[\w-]{0,40}(?:key|pass|token)[\w-]{0,20}\s*=\s*)\S.*/g,
    /(:\/\/[^\s?]{1,400}\?)(?!lag=\w{1,12}(?![^\s"']))[^\s"']+/g,
    pattern('gi')`(\b${NAME}\s*=\s*)${WORD}`,
    /(\b(?:auth_pass|stats\s+auth|insecure-password)\s+)\S.*/gi,
    /("Authorization:\s*)[^"]+/gi,
    /('Authorization:\s*)[^']+/gi,
    /((?<!["'])\bAuthorization:?\s+|\bAuthorization\s+)\S.*/gi,
    /^(\s*user\s+\S+\s+password\s+)\S+/g,
    /(:\/\/)[^\s/@]+(?=@)/g,
    /(\s(?:-u|--user)[ =]?)["']?[^\s:"']+:[^\s"']+/g,
    /^(\s{0,200}(?:export |- )?\w{0,80}USER(?:NAME)?\s*=\s*)[^\s:]+:.*/g,
    // Lines of .pgpass and userlist.txt.
    /^(\s{0,200}[^\s:=]+:(?:\d+|\*):[^\s:,]+:[^\s:,]+:).+/g,
    /^(\s{0,200}"[^"]*"\s+)".*/g,
  ];
  // In a script, a command can follow the value. Elsewhere, the value is the rest of the line.
  const IN_SCRIPTS = [...SECRETS, pattern('g')`^(\s{0,200}(?:export )?${VARIABLE}=)${WORD}`];
  const ELSEWHERE = [...SECRETS, pattern('g')`^(\s{0,200}(?:export |- )?${VARIABLE}\s*[=:]\s*)\S.*`];
  const OPENS_VALUE = pattern('i')`^\s*${NAME}\s*:`;

  // Comments that the review reads: a shebang, an omission, a file's name, a command.
  const READ = [
    /^#! ?\//,
    /^\s*[#;] ?[([<]? ?(?:\.{2,40}|…|snip|snipped|omitted|truncated) ?[)\]>]?\s*$/i,
    /^[#=\- `]{1,12}[\w./~-]{1,200}\.(?:ya?ml|cfg|conf|ini|sh|env|service|txt|json)[`:=\- ]{0,12}$/,
    /^# ?(?:sudo )?(?:cat|patronictl|etcdctl) /,
  ];
  const PROMPT = /^\[?[\w.-]+@[^#]*#(?= |$)/;
  const QUOTED_OR_MARK = /(?<![\w\\])(?:"(?:\\.|[^"\\])*"|'[^']*')|(?<!\S)[#;!]/g;
  const SHELL = /\b(?:curl|wget|psql|pgrep|pidof|killall|test|exit)\s|;;|;\s*(?:then|do|done|fi|esac)\b/;
  // Only Keepalived's comments start with !. HAProxy's conditions and commands in other files negate with it.
  const NEGATES = /[:=]|\b(?:expect|if|unless)\s/;

  // These show no secret: placeholders, variables, and YAML's null and block headers.
  const NO_SECRET = /^(?:\*+|~|null|Null|NULL|[|>][+-]?\d?[+-]?)$/;
  const IN_SECRET = /(<hidden(?:-sample)?(?:-\d+)?>|(?<!\w)\$\{\w+(?:\}|:?[-?])|\{%|%\})|[^\s"'“”‘’`\\#$:,?[\]{}]+/g;
  const IN_COMMENT = /(<hidden>)|[^\s"'\\[\]{}](?:[^"'\\[\]{}]*[^\s"'\\[\]{}])?/g;
  // What YAML, or the review's test for placeholders, acts on at the start of a value.
  const FIRST = /^(?:\*\*?|!!?|<%?|[@%&|>]|-$)/;
  const IN_ANCHOR = [/[/.*&]/, /[^\w\p{L}\p{N}-]/u];
  const IN_TAG = [/[\^|<>%]/];
  const ESCAPE = /^(?:[0abtnvfre/NLP_]|x[\da-fA-F]{2}|u[\da-fA-F]{4}|U[\da-fA-F]{8})/;

  const form = document.getElementById('review');
  const SAMPLES = form.dataset.samples.split(' ');
  const numbers = new Map();
  const number = (text) => numbers.get(text) ?? numbers.set(text, numbers.size + 1).get(text);

  // The number comes first, because Keepalived only reads eight characters.
  function filler(stretch, before, identity = stretch) {
    const first = before.endsWith('\\') ? (ESCAPE.test(stretch) ? 'n' : 'q') : 'x';
    const text = `${first}${number(identity)}hidden`;
    return before.endsWith('$') && /^[A-Z_\d]+$/.test(stretch) ? text.toUpperCase() : text;
  }

  function hideComment(text) {
    return text.replace(IN_COMMENT, (stretch, kept, at) => kept ?? filler(stretch, text[at - 1] ?? ''));
  }

  // The review only learns which secrets are the same, which of the characters above they have, and whether a password is weak.
  function hideSecret(typed, key, { anchors, users }) {
    const [, anchor = '', name] = /^([&*]([\w-]+)(?:\s+|$)|!!str\s+)?/.exec(typed);
    if (anchors.has(name) || anchor.startsWith('!')) {
      return anchor + hideSecret(typed.slice(anchor.length), key, { anchors: new Set(), users });
    }
    const [, quote, secret, end] = /^(["']?)(.*?)(\1,?\s*)$/s.exec(typed) ?? [, '', typed, ''];
    const vrrp = /auth_pass\s+$/.test(key);
    if (NO_SECRET.test(secret) && (!quote || secret.startsWith('*'))) {
      return typed;
    }
    if (!vrrp && /pass|pwd|secret/i.test(key) && (SAMPLES.includes(secret.toLowerCase()) || users.includes(secret))) {
      return `${quote}<hidden-sample-${number(secret)}>${end}`;
    }
    const identity = vrrp ? (quote ? secret : /^\S*/.exec(secret)[0]).slice(0, 8) : undefined;
    // YAML reads this as an anchor, an alias or a tag. One character that makes such a name invalid stays.
    const invalid = (/:\s*$/.test(key) && { '&': IN_ANCHOR, '*': IN_ANCHOR, '!': IN_TAG }[typed[0]]) || [];
    return typed.replace(IN_SECRET, (stretch, kept, at) => {
      if (kept) {
        return kept;
      }
      const first = /^["']?$/.test(typed.slice(0, at)) ? FIRST.exec(stretch)?.[0] ?? '' : '';
      const last = (/^(?:<.*>|%.*%)$/.test(secret) && /[>%]$/.exec(stretch.slice(first.length))?.[0]) || '';
      const rest = stretch.slice(first.length, stretch.length - last.length);
      const flaw = invalid.map((one) => one.exec(rest)?.[0]).find(Boolean) ?? '';
      return first + (rest && filler(rest, first || (typed[at - 1] ?? ''), identity)) + flaw + last;
    });
  }

  // Where the text of the line's comment starts. In a script, ; and ! are code.
  function commentAt(line, script) {
    const from = PROMPT.exec(line)?.[0].length ?? 0;
    const command = script || (SHELL.test(line) && !/^\s*[\w.-]+\s+=/.test(line));
    const mark = line.matchAll(QUOTED_OR_MARK).find(({ 0: found, index }) => {
      const alone = index === line.search(/\S/);
      return index >= from && (found === '#'
        || (found === ';' && (alone ? !/^\s*;;\s*(?:$|#|esac\b)/.test(line) : !command))
        || (found === '!' && (alone ? !script : !command && !NEGATES.test(line.slice(0, index)))));
    });
    return mark ? mark.index + 1 : line.length + 1;
  }

  // The patterns are matched against the typed line, so that nothing is hidden twice.
  function hideSecrets(code, script, context) {
    const spans = (script && SHELL.test(code) ? IN_SCRIPTS : ELSEWHERE).flatMap((one) => [...code.matchAll(one)])
      .map((found) => ({ key: found[1], start: found.index + found[1].length, end: found.index + found[0].length }))
      .sort((one, other) => one.start - other.start || other.end - one.end);
    let hidden = '';
    let done = 0;
    for (const { key, start, end } of spans) {
      if (end > done) {
        hidden += code.slice(done, start) + hideSecret(code.slice(Math.max(done, start), end), key, context);
        done = end;
      }
    }
    return hidden + code.slice(done);
  }

  function mask(text) {
    const named = (found) => new Set(text.matchAll(found).map(([, name]) => name));
    const anchors = named(/\s&([\w-]+)/g).intersection(named(/[\s[]\*([\w-]+)/g));
    const lines = text.split(/(\r\n|\r|\n)/);
    let block = -1;
    let pem = false;
    let script = false;
    return lines.map((line, place) => {
      const indentation = line.search(/\S/);
      if (indentation < 0) {
        return line;
      }
      if (pem || /^\s*-----BEGIN /.test(line)) {
        pem = !line.includes('-----END ');
        return /^\s*-----(?:BEGIN|END) [A-Z\d ]+-----\s*$/.test(line) ? line : hideComment(line);
      }
      script = /^#! ?\//.test(line) || (script && !/^(?:```|==> |\$ |\[\w+\]\s*$|\[?[\w.-]+@|[\w-]+:(?:\s|$)|global|vrrp_)/.test(line));
      // A password that repeats its user name is as weak as a sample.
      const near = [lines[place - 2], line, lines[place + 2]].join('\n');
      const context = { anchors, users: [...near.matchAll(/username["']?\s*[:=]\s*["']?([\w.-]+)/gi)].map(([, user]) => user) };
      const start = READ.some((one) => one.test(line)) ? line.length + 1 : commentAt(line, script);
      const code = line.slice(0, start - 1);
      const comment = line.slice(start - 1, start) + hideComment(line.slice(start));
      // A YAML value can continue on more deeply indented lines.
      if (block >= 0 && indentation > block) {
        return code.slice(0, indentation) + hideSecret(code.slice(indentation), '', context) + comment;
      }
      block = OPENS_VALUE.test(line) ? indentation : -1;
      return hideSecrets(code, script, context) + comment;
    }).join('');
  }

  form.mask = mask;
})();
