import { DATASET } from '../../services/practice/src/local/play/protocol.ts'

const NAME = `${DATASET}.csv`

/** Chooses the sample in the studio's field for a data file, as a person would. On any other page, it downloads the file. */
export async function openSample(): Promise<void> {
  const input = document.querySelector<HTMLInputElement>('main input[type=file][name=history]')
  if (!input) return Object.assign(document.createElement('a'), { href: `play/${NAME}`, download: NAME }).click()
  const response = await fetch(`play/${NAME}`)
  if (!response.ok) throw new Error(`${NAME}: HTTP ${response.status}`)
  const chosen = new DataTransfer()
  chosen.items.add(new File([await response.blob()], NAME, { type: 'text/csv' }))
  input.files = chosen.files
  input.dispatchEvent(new Event('change', { bubbles: true }))
}
