export { html, Markup, nothing } from '@nexus/kit/markup'
