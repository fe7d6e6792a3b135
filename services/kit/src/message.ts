/** Sentences as data. Commands and e-mails print them in English; pages translate them by their key. */
import type { Address } from 'viem'
import { trimDecimal, unscaleDecimal } from './decimal.ts'
import { fillPlaceholders } from './placeholders.ts'
import { durationText, formatUtcSeconds } from './time.ts'

/** The unit of an amount. */
export interface Unit {
  symbol: string
  decimals: number
}

export const amountText = (assets: bigint, { symbol, decimals }: Unit): string =>
  `${trimDecimal(unscaleDecimal(assets, decimals))} ${symbol}`

/** A string is an ID or a name from our own code. A stranger's text enters a message only through `nameValue`. */
export type MessageValue =
  | string
  | number
  | { assets: string; unit: Unit }
  | { at: number }
  | { seconds: number }
  | { account: Address }
  | Message

/** Plain JSON, so that a browser can keep it. */
export interface Message {
  /** The area, a dot, and the text's name in that area. */
  key: string
  /** English, with `{placeholders}`. */
  template: string
  values: Readonly<Record<string, MessageValue>>
}

type Placeholders<Text> = Text extends `${string}{${infer Name}}${infer Rest}` ? Name | Placeholders<Rest> : never
type ValuesOf<Text> = [Placeholders<Text>] extends [never] ? [] : [Record<Placeholders<Text>, MessageValue>]

/** The texts of one area. Their translations are in `dapp/src/actions/words/AREA`. */
export function defineMessages<const Texts extends Record<string, string>>(area: string, texts: Texts) {
  const say = <Name extends keyof Texts & string>(name: Name, ...[values]: ValuesOf<Texts[Name]>): Message => ({
    key: `${area}.${name}`,
    template: `${texts[name]}`,
    values: values ?? {},
  })
  return Object.assign(say, { area, texts })
}

export const amountValue = (assets: bigint, { symbol, decimals }: Unit): MessageValue => ({
  assets: `${assets}`,
  unit: { symbol, decimals },
})

function valueText(value: MessageValue): string {
  if (typeof value !== 'object') return `${value}`
  if ('assets' in value) return amountText(BigInt(value.assets), value.unit)
  if ('at' in value) return formatUtcSeconds(value.at)
  if ('seconds' in value) return durationText(value.seconds)
  return 'account' in value ? value.account : messageText(value)
}

export const messageText = ({ template, values }: Message): string =>
  fillPlaceholders(template, name => (values[name] === undefined ? undefined : valueText(values[name])))

/** The key of a sentence that exists only in English. It may quote a stranger's text. */
export const UNTRANSLATED = 'common.untranslated'

export const toMessage = (text: Message | string): Message =>
  typeof text === 'string' ? { key: UNTRANSLATED, template: '{text}', values: { text } } : text
