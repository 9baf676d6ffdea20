// This script is optional. Browsers expand a link's target, but collapse it on reload.
// The script expands the target again.
(() => {
  const target = location.hash && document.getElementById(decodeURIComponent(location.hash.slice(1)));
  for (let fold = target && target.closest('details'); fold; fold = fold.parentElement.closest('details')) {
    fold.open = true;
  }
})();
