export { escapeHtml, html, Markup, nothing } from '@nexus/kit/markup'
