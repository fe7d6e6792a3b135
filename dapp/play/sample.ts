/**
 * Chooses a sample in a page's field for a file, as a person would. If the page has no such field, it downloads the file.
 * @param field a CSS selector; without it, the file is always downloaded
 */
export async function openSample(name: string, field?: string): Promise<void> {
  const input = field && document.querySelector<HTMLInputElement>(field)
  if (!input) return Object.assign(document.createElement('a'), { href: `play/${name}`, download: name }).click()
  const response = await fetch(`play/${name}`)
  if (!response.ok) throw new Error(`${name}: HTTP ${response.status}`)
  const chosen = new DataTransfer()
  chosen.items.add(new File([await response.blob()], name, { type: 'text/csv' }))
  input.files = chosen.files
  input.dispatchEvent(new Event('change', { bubbles: true }))
}
