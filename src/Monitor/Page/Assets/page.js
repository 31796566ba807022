// Fetches the page again each second, and marks it as stale when that fails or brings old data.
import { merge } from './merge.js';

const INTERVAL_MS = 1000;
const STALE_MS = 5000;
const TIMEOUT_MS = 20000;
const MAX_OPENED = 8;

const $ = (selector, page = document) => page.querySelector(selector);
const query = new URLSearchParams(location.search);

// The monotonic clock stops while a laptop sleeps, and the wall clock can be set back.
const clocks = () => [performance.now(), Date.now()];
const since = (then) => Math.max(...clocks().map((now, i) => now - then[i]));

let reading = read(document, [0, Date.now() - performance.now()]);
let failure = '';
let request;
let timer;

/** An answer that was held up on its way is as old as its request. */
function read(page, sent) {
  const { age } = page.body.dataset;
  return {
    received: clocks(),
    age: age === '' ? null : Math.max(Number(age), since(sent)),
    problem: $('#problem', page).textContent,
    health: $('#health', page).cloneNode(true),
  };
}

function duration(milliseconds) {
  const seconds = Math.floor(milliseconds / 1000);
  if (seconds < 120) return `${seconds} s`;
  const minutes = Math.floor(seconds / 60);
  return minutes < 120 ? `${minutes} min` : `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}

function write(selector, text) {
  if ($(selector).textContent !== text) $(selector).textContent = text;
}

function showFreshness() {
  const hasData = reading.age !== null;
  const age = reading.age + since(reading.received);
  const isStale = reading.problem !== '' || age > STALE_MS;
  const health = reading.health.cloneNode(true);
  if (isStale) [health.className, health.dataset.health, health.textContent] = ['sign unknown', 'unknown', 'Unknown'];
  merge($('#health'), health);
  document.body.dataset.stale = isStale;
  write('title', `${isStale ? 'STALE' : reading.health.textContent}: ${$('h1').textContent}`);
  write('#live', isStale ? 'retrying' : 'live');
  if (!isStale) return;
  write('#stale [role=alert]', hasData ? 'Stale data' : 'No data');
  write('#age', hasData ? `${duration(age)} old` : '');
  write('#problem', failure || reading.problem || 'the monitor does not answer in time');
}

/** Returns why the answer cannot be shown, or an empty string. */
function show(response, text, sent) {
  if (response.status === 401) return 'the monitor refuses the token; reload the page to sign in';
  if (!response.ok) return `the monitor or its proxy answers with HTTP ${response.status}`;
  const page = new DOMParser().parseFromString(text, 'text/html');
  const { assets } = page.body.dataset;
  if (!assets || !text.trimEnd().endsWith('</html>')) return 'the answer is not the page of a monitor';
  if (assets !== document.body.dataset.assets) {
    location.reload();
    return 'the monitor was upgraded';
  }
  const fresh = read(page, sent);
  // A restarted monitor whose node is silent knows less than this page does.
  if (fresh.age === null) {
    reading.problem = fresh.problem;
    return '';
  }
  reading = fresh;
  for (const part of ['h1', '#source', 'main']) merge($(part), $(part, page));
  showFilter();
  return '';
}

async function refresh() {
  clearTimeout(timer);
  request?.abort();
  const own = request = new AbortController();
  const timeout = setTimeout(() => own.abort(), TIMEOUT_MS);
  const sent = clocks();
  try {
    // A relative address would inherit a password in that of the page, which fetch refuses.
    const response = await fetch(`${location.origin}${location.pathname}?${query}`, { signal: own.signal });
    const text = await response.text();
    if (own === request) failure = show(response, text, sent);
  } catch {
    if (own === request) failure = `the monitor ${own.signal.aborted ? 'does not answer in time' : 'is unreachable'}`;
  }
  clearTimeout(timeout);
  if (own !== request) return;
  timer = setTimeout(refresh, Math.max(INTERVAL_MS / 4, INTERVAL_MS - since(sent)));
  showFreshness();
}

function showFilter() {
  const [box, text] = [$('#filter'), query.get('filter') ?? ''];
  if (box && box.value !== text) box.value = text;
}

/** The address keeps the reader's choices, for a reload or a colleague. */
function choose(name, values) {
  query.delete(name);
  for (const value of values.filter(Boolean)) query.append(name, value);
  refresh();
  history.replaceState(null, '', `?${query}`);
}

/** Called before the browser opens or closes the row. */
function toggle(row) {
  const others = query.getAll('open').filter((id) => id !== row.dataset.resource);
  const opened = row.open ? others : [...others, row.dataset.resource].slice(-MAX_OPENED);
  for (const other of document.querySelectorAll('[data-resource][open]'))
    if (other !== row) other.open = opened.includes(other.dataset.resource);
  choose('open', opened);
}

document.addEventListener('input', ({ target }) => choose('filter', [target.value]));

document.addEventListener('click', (event) => {
  const summary = event.target.closest('[data-resource] > summary');
  const node = event.target.closest('[data-node]');
  if (summary) toggle(summary.parentNode);
  if (event.target.id === 'all') choose('all', query.has('all') ? [] : ['yes']);
  if (node && !event.ctrlKey && !event.metaKey) {
    event.preventDefault();
    choose('filter', [`node:${node.dataset.node}`]);
    showFilter();
    $('#filter').focus();
  }
});

document.addEventListener('keydown', (event) => {
  if (event.key !== '/' || event.target.id === 'filter' || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  $('#filter')?.focus();
});

// Browsers slow down the timers of hidden tabs.
document.addEventListener('visibilitychange', () => {
  showFreshness();
  if (!document.hidden) refresh();
});

showFilter();
showFreshness();
setInterval(showFreshness, INTERVAL_MS / 2);
timer = setTimeout(refresh, INTERVAL_MS);
document.body.dataset.ready = 'yes';
