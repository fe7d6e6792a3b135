/** Loads what the reason of a refusal needs: the errors of all contracts, and the texts in the reader's language. */
import { errors } from 'virtual:contract-errors'
import type { Suite } from '../../chain/open.ts'
import type { Words } from '../../words/words.tsx'
import { writeReason } from './reason.ts'
import type { ContractRefusal } from './refused.ts'
import { findUnit } from './unit.ts'

export async function explainRefusal(suite: Suite, { language, locale }: Words, refusal: ContractRefusal) {
  const [own, table] = await Promise.all([
    import(`./words/${language}.json`),
    language === 'en' ? undefined : import(`../../actions/words/reverts/${language}.json`),
  ])
  const texts = { ...own.default, ...table?.default }
  return writeReason({ errors, texts, locale, findUnit: error => findUnit(suite, error, refusal.call) }, refusal)
}
