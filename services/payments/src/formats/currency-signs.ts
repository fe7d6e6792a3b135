import { listCurrencies } from '@nexus/kit/tables/currencies'
import { isOwnSign } from './own-currency.ts'

/** The currencies that a whole text can mean, such as `KSh` or `Ugandan shilling`. Empty if it is none. @param own also its local signs count */
export function readCurrency(text: string, own = ''): readonly string[] {
  const codes = listCurrencies(text)
  return !codes.includes(own) && isOwnSign(text, own) ? [own] : codes
}

/** Writes `Valor (MT)` as `Valor (MZN)`, if that is the list's own currency. Other headers stay as they are. */
export function withCurrencyCode(header: string, own: string): string {
  const [, name, bracketed, bare] =
    /^(.+?)(?: ?[([](?:(?:in|en|em) )?([^()[\]]+)[)\]]| (?:(?:in|en|em) )?(\S{2,}))$/i.exec(header) ?? []
  const sign = bracketed ?? bare ?? ''
  return sign.toUpperCase() === own || isOwnSign(sign, own, true) ? `${name} (${own})` : header
}

/** These mean francs only beside a number: in a header, F can be a sex. */
const SHORT_FRANC = /^(f|frs?)\.?$/i

/**
 * Splits `KSh. 4,500/=` into its number and the currencies that the rest can mean. Other words stay with the number, which makes it none.
 * @param own the currency that is expected, whose local signs count too
 */
export function splitAmount(text: string, own = ''): { number: string; codes: readonly string[] } {
  const bare = text.replace(/ ?\/[=-]$/, '')
  const [, before = '', number = '', after = ''] = /^((?:[\p{L}/]\.|[^\d.,+-])*)(.*\d)(\D*)$/u.exec(bare) ?? []
  const unit = `${before} ${after}`.trim()
  const usual = unit === '' ? [] : readCurrency(unit.replace(SHORT_FRANC, 'franc'))
  const isOwn = unit !== '' && !usual.includes(own) && isOwnSign(unit, own, after.trim() !== '')
  const codes = isOwn ? [own] : usual
  // (4,500 KES) and 4,500 KES- are negative, and word processors make a dash of a minus.
  const isNegative = /[()−-]/.test(unit) || /^[–—]|[–—]$/.test(before)
  return codes.length === 0 || isNegative ? { number: bare, codes } : { number, codes }
}
