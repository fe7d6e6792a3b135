const ENTITIES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' }

/** Escapes text for XML, also for attributes in double quotes. */
export const escaped = (text: string): string => text.replace(/[&<>"]/g, sign => ENTITIES[sign] ?? sign)

/** Escapes text for HTML, also for attributes in either kind of quotes. */
export const escapeHtml = (text: string): string => escaped(text).replaceAll("'", '&#39;')
