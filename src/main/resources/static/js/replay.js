// Plays the recorded failure. Without this script, or with reduced motion, the page shows
// the end of the recording.
(() => {
  const replay = document.querySelector('.replay');
  if (!replay || matchMedia('(prefers-reduced-motion: reduce)').matches) {
    return;
  }
  // Half a minute without a leader is dull in real time.
  const SPEED = 4;
  const player = replay.querySelector('.player');
  const button = player.querySelector('button');
  const slider = player.querySelector('input');
  const end = Number(replay.dataset.seconds);
  let frame = null;

  const show = (time) => {
    const clock = `${Math.max(0, Math.floor(time))} s`;
    slider.value = time;
    slider.setAttribute('aria-valuetext', clock);
    player.querySelector('.clock').textContent = clock;
    replay.style.setProperty('--unplayed', `${100 * (1 - Math.max(0, time) / end)}%`);
    replay.classList.toggle('unfinished', time < end);
    for (const side of replay.querySelectorAll('.stages > div')) {
      const stages = [...side.querySelectorAll('.stage')];
      const current = stages.findLast((stage) => Number(stage.dataset.from) <= time) ?? stages[0];
      stages.forEach((stage) => { stage.hidden = stage !== current; });
      for (const event of side.querySelectorAll('.events li')) {
        event.classList.toggle('ahead', Number(event.dataset.from) > time);
      }
    }
  };

  const label = (playing) => {
    button.children[0].hidden = playing;
    button.children[1].hidden = !playing;
  };

  const pause = () => {
    cancelAnimationFrame(frame);
    frame = null;
    label(false);
  };

  const play = () => {
    const from = Number(slider.value) < end ? Number(slider.value) : Number(slider.min);
    const began = performance.now();
    const step = () => {
      const time = Math.min(end, from + SPEED * (performance.now() - began) / 1000);
      show(time);
      if (time < end) {
        frame = requestAnimationFrame(step);
      } else {
        pause();
      }
    };
    label(true);
    step();
  };

  button.addEventListener('click', () => (frame === null ? play() : pause()));
  slider.addEventListener('input', () => {
    pause();
    show(Number(slider.value));
  });
  addEventListener('beforeprint', () => {
    pause();
    show(end);
  });
  show(end);
  player.hidden = false;
})();
