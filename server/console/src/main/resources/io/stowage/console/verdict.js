// The verdict and its findings: what FirstPage.java writes, with links and buttons.
import {html, nothing} from './lit-html.js';
import {command, count, unbroken} from './parts.js';

const place = ({name, link, detail}) => html`<li>${link ? html`<a href=${link}>${name}</a>` : name}${detail ? `: ${detail}` : ''}</li>`;

const consequence = ({reason, code}) => html`<p>${unbroken(reason)} <span class="code">${code}</span></p>`;

const finding = item => html`
  <article class="finding ${item.tone}">
    <h2><span class="tag">${item.label}</span> <span>${unbroken(item.reason)}</span></h2>
    <dl>
      ${item.places.length ? html`
        <dt>Where</dt><dd><ul class="places">${item.places.map(place)}${item.more ? html`<li>and ${count(item.more)} more</li>` : nothing}</ul></dd>` : nothing}
      <dt>Effect</dt><dd>${item.effect} <span class="code">${item.code}</span>${item.consequences.map(consequence)}</dd>
      ${item.hint.length ? html`<dt>What to do</dt><dd class="hint">${item.hint.map(part => (part.isCommand ? command(part.text, part.caution) : part.text))}</dd>` : nothing}
    </dl>
  </article>`;

export const verdict = ({tone, title, lead, items}) => html`
  <section class="verdict card ${tone}" aria-labelledby="verdict">
    <div class="headline"><span class="sign" aria-hidden="true"></span><div><h1 id="verdict" aria-live="polite">${title}</h1><p>${lead}</p></div></div>
    ${items.map(finding)}
  </section>`;
