// A zone, rack, node or chunk, opened over the page. Which one stands in the address, so that it can be sent to somebody.
import {html, nothing} from './lit-html.js';
import {bar, bytes, capital, changed, command, count, duration, percent, unbroken} from './parts.js';
import {MARKS, shareOf, troubleOf} from './fleet.js';
import {tryOut} from './whatif.js';

const ROWS = 100;
const BELOW = {zone: 'racks', rack: 'nodes', node: 'chunks'};

let rowCount = ROWS;
let openedHash = '';

const isAsked = () => /^#(zone|node|chunk)=/.test(location.hash);

function find(fleet) {
  const asked = new URLSearchParams(location.hash.slice(1));
  if (asked.has('zone')) {
    const zone = fleet.zones.find(each => each.name === asked.get('zone'));
    return asked.has('rack') ? zone?.byName.get(asked.get('rack')) : zone;
  }
  return asked.has('node') ? fleet.nodes.get(Number(asked.get('node'))) : fleet.chunksById.get(Number(asked.get('chunk')));
}

const ancestors = each => (each.parent ? [...ancestors(each.parent), each.parent] : []);

const stateOf = each => (each.kind === 'chunk' ? each.state.toLowerCase().replaceAll(' ', ', ').replace('subhealth', 'isolated') : troubleOf(each) || 'healthy');

const holds = each => each.capacity > 0 && !(each.kind === 'chunk' && each.mark?.kind === 'lost');

const rank = each => (each.mark ? MARKS.indexOf(each.mark) : MARKS.length);

function table(parts) {
  const row = each => html`<tr>
    <th scope="row"><a href=${each.link}>${each.kind} ${each.name}</a></th>
    <td class=${each.mark ? `marked ${each.mark.kind}` : 'dim'}>${stateOf(each)}</td>
    <td class="figure">${each.capacity ? bytes(each.capacity) : '–'}</td>
    <td class="figure">${holds(each) ? html`${bar([['used', each.allocated]], each.capacity)}${percent(shareOf(each))}` : '–'}</td></tr>`;
  return html`
    <table>
      <thead><tr><th scope="col">Name</th><th scope="col">State</th><th scope="col" class="figure">Size</th><th scope="col" class="figure">Full</th></tr></thead>
      <tbody>${parts.toSorted((one, other) => rank(one) - rank(other)).slice(0, rowCount).map(row)}</tbody>
    </table>
    ${parts.length > rowCount ? html`<button type="button" @click=${() => { rowCount += ROWS; changed(); }}>Show more of ${count(parts.length)}</button>` : nothing}`;
}

function facts(each, nowMs, {inThePast, oldSince}) {
  const findings = new Set((each.chunks ?? [each]).flatMap(chunk => chunk.findings));
  return [
    ['State', capital(stateOf(each))],
    ['Findings', [...findings].map(finding => html`<div>${unbroken(finding.reason)}</div>`)],
    ['Used', holds(each) && `${bytes(each.allocated)} of ${bytes(each.capacity)}, ${percent(shareOf(each), 1)}`],
    ['Performance', each.fast && `${bytes(each.fastAllocated)} of ${bytes(each.fast)}`],
    ['Chunks', each.chunks && count(each.chunks.length)],
    ['Address', each.ip ?? (each.port && `${each.parent.ip}, port ${each.port}`)],
    ['Brick', each.brick],
    ['Pool', each.pool],
    ['Last seen', each.kind === 'chunk' && (each.heardMs ? `${duration(nowMs - each.heardMs)} ${inThePast || oldSince ? 'before' : 'ago'}` : 'never')],
    ['More', each.id && command(inThePast?.(`${each.kind} show ${each.id}`) ?? `stowage ${each.kind} show ${each.id}`)],
  ].filter(([, value]) => value && value.length !== 0);
}

/** As 'stowage plan' takes it. */
function planned({kind, name, parent, port}) {
  return kind === 'chunk' ? `disk ${parent.name}:${port}` : `${kind} ${kind === 'rack' ? `${parent.name}/` : ''}${name}`;
}

function close() {
  history.replaceState(null, '', location.pathname + location.search);
  changed();
}

function details(each, nowMs, time) {
  const ask = field => () => { close(); tryOut({[field]: planned(each)}); };
  return html`
    ${time.oldSince ? html`<p class="failed">These figures are ${duration(Date.now() - time.oldSince)} old, and may no longer be true.</p>` : nothing}
    <dl>${facts(each, nowMs, time).map(([name, value]) => html`<dt>${name}</dt><dd>${value}</dd>`)}</dl>
    ${time.inThePast ? nothing : html`
      <p class="actions"><button type="button" @click=${ask('drain')}>What if it is drained?</button><button type="button" @click=${ask('lose')}>What if it is lost?</button></p>`}
    ${each[BELOW[each.kind]]?.length ? table(each[BELOW[each.kind]]) : nothing}`;
}

/** For a past state, `time.inThePast` makes a command line that asks for it. `time.oldSince` dates figures that are no longer updated. */
export function place(fleet, nowMs, time) {
  const each = isAsked() ? find(fleet) : undefined;
  return html`
    <dialog id="place" aria-labelledby="place-name" @cancel=${event => { event.preventDefault(); close(); }} @click=${event => event.target.id === 'place' && close()}>
      ${isAsked() ? html`
        <div class="sheet">
          <div class="head">
            <h2 id="place-name" tabindex="-1">${each ? `${capital(each.kind)} ${each.name}` : 'Not found'}</h2>
            <button type="button" @click=${close}>Close</button>
          </div>
          ${each?.parent ? html`<p class="dim">In ${ancestors(each).map((above, i) => html`${i ? ' › ' : ''}<a href=${above.link}>${above.kind} ${above.name}</a>`)}</p>` : nothing}
          ${each ? details(each, nowMs, time) : nothing}
        </div>` : nothing}
    </dialog>`;
}

/** After the page was shown: opens or closes the dialog, and takes the keyboard to what is new in it. */
export function showPlace() {
  const dialog = document.getElementById('place');
  const hash = isAsked() ? location.hash : '';
  if (!dialog || (hash === openedHash && dialog.open === isAsked())) {
    return;
  }
  openedHash = hash;
  rowCount = ROWS;
  if (hash) {
    if (!dialog.open) {
      dialog.showModal();
    }
    document.getElementById('place-name').focus();
  } else {
    dialog.close();
  }
}
