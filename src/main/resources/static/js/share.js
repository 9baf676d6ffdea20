// This optional script gives the Share dialog a dialog's keys: Escape closes it, and Enter
// creates the report.
addEventListener('keydown', (event) => {
  const dialog = event.target.closest('#sharing');
  if (dialog && event.key === 'Escape') {
    dialog.open = false;
    dialog.firstElementChild.focus();
  } else if (dialog && event.key === 'Enter' && !event.isComposing && event.target.matches('input')) {
    event.preventDefault();
    dialog.querySelector('#create').click();
  }
});
// The dialog can open below the edge of the screen.
addEventListener('toggle', ({ target }) => {
  if (target.matches('#sharing[open]')) {
    target.lastElementChild.scrollIntoView({ block: 'nearest' });
  }
}, true);
