/** The shell of every HTML page that a command writes or a service serves. */
import { html, Markup } from './markup.ts'

export interface PageHead {
  title: string
  /** Our own CSS. It is not escaped. */
  style?: string
  language?: string
  direction?: 'ltr' | 'rtl'
  /** A file that loads nothing and runs no script, in light and dark. A served page gets its policy from its server. */
  isStandalone?: boolean
  /** By this tag a command knows a page that it may overwrite. */
  mark?: Markup
  refreshSeconds?: number
  links?: Markup
}

const VIEWPORT = '<meta name="viewport" content="width=device-width">'
const STANDALONE = `<meta name="viewport" content="width=device-width,initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<meta name="color-scheme" content="light dark">`

/** Its lines must not change: `nexus report verify` compares a stored page with a new one. */
export function htmlPage(head: PageHead, body: Markup): string {
  const { title, style, language = 'en', direction, isStandalone, mark, refreshSeconds, links } = head
  const tags = [
    html`<meta charset="utf-8">`,
    mark,
    new Markup(isStandalone ? STANDALONE : VIEWPORT),
    refreshSeconds && html`<meta http-equiv="refresh" content="${refreshSeconds}">`,
    html`<title>${title}</title>`,
    links,
    style && html`<style>${new Markup(style)}</style>`,
  ]
  return html`<!doctype html>
<html lang="${language}"${direction ? html` dir="${direction}"` : ''}>
<head>
${tags.map(tag => (tag ? html`${tag}\n` : ''))}</head>
<body>
${body}
</body>
</html>
`.text
}
