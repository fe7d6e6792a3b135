/**
 * A remedy names an input or an action that would end a refusal, and never a flag, a parameter or a box. Each job lists its remedies
 * here, with the type of their values. Each face has a table of `Offers` for its jobs, so a new remedy does not compile until every
 * face offers it or says that it has none.
 */
import { type Message, messageText, toMessage } from './message.ts'

/** The remedies of actions on chain. */
export interface ChainRemedies {
  /** Accept a risk. The value is the name of the action's field. */
  acceptRisk: string
}

/** The remedies of reading any list of people. */
export interface TableRemedies {
  /** Choose one of these sheets of a workbook. */
  sheet: readonly string[]
  /** Name the encoding of a text file. */
  encoding: true
  /** Call these columns harmless. */
  ignoreColumn: readonly string[]
}

export type Remedies = ChainRemedies & TableRemedies

export type Remedy = {
  [Name in keyof Remedies]: {
    name: Name
    value: Remedies[Name]
    /** The case in which the remedy is right, as a clause that follows "if". */
    when?: Message | string
    /** It is another way than the advice before it. */
    isAlternative?: true
  }
}[keyof Remedies]

/** A sentence for the user, with its remedies if it has some. A `Refusal` is one, and so is a warning or the problem of a row. */
export type Advice = string | { reason: Message | string; remedies?: readonly Remedy[] | undefined }

/** How a face offers each remedy of a job: as an imperative clause, or as a control. Null says that the face has no such way. */
export type Offers<Job, Offer = string> = { [Name in keyof Job]: ((value: Job[Name]) => Offer | null) | null }

export function offerOf<Offer>(offers: Partial<Offers<Remedies, Offer>>, { name, value }: Remedy): Offer | null {
  return offers[name]?.(value as never) ?? null // a remedy's value has the type of its name
}

/** Returns the reason, followed by each remedy that the face offers. */
export function adviceText(offers: Partial<Offers<Remedies>>, advice: Advice): string {
  if (typeof advice === 'string') return advice
  let text = messageText(toMessage(advice.reason))
  // An error's text has no full stop, so that its last word can be copied.
  const stop = /[.?!]$/.test(text) ? '.' : ''
  for (const remedy of advice.remedies ?? []) {
    const offer = offerOf(offers, remedy)
    if (offer === null) continue
    if (remedy.when) text += `${stop ? '' : '.'} If ${messageText(toMessage(remedy.when))}, ${offer}${stop}`
    else if (stop) text += ` ${offer.replace(/^./, first => first.toUpperCase())}.`
    else text += `${remedy.isAlternative ? ', or' : ':'} ${offer}`
  }
  return text
}

/** Returns the advice with the place that it is about, such as `import 3: `, before its reason. */
export const adviceWithin = (place: string, advice: Advice): Advice =>
  typeof advice === 'string'
    ? `${place}${advice}`
    : { reason: `${place}${messageText(toMessage(advice.reason))}`, remedies: advice.remedies }
