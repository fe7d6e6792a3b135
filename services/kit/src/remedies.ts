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
  }
}[keyof Remedies]

/** A sentence for the user, with its remedies if it has some. A `Refusal` is one, and so is a warning or the problem of a row. */
export type Advice = string | { reason: Message | string; remedies?: readonly Remedy[] | undefined }

/** How a face offers each remedy of a job: as an imperative clause, or as a control. Null says that the face has no such way. */
export type Offers<Job, Offer = string> = { [Name in keyof Job]: ((value: Job[Name]) => Offer | null) | null }

export function offerOf<Offer>(offers: Partial<Offers<Remedies, Offer>>, { name, value }: Remedy): Offer | null {
  return offers[name]?.(value as never) ?? null // a remedy's value has the type of its name
}

/** Returns the reason, followed by one sentence for each remedy that the face offers. */
export function adviceText(offers: Partial<Offers<Remedies>>, advice: Advice): string {
  if (typeof advice === 'string') return advice
  const reason = messageText(toMessage(advice.reason))
  const sentences = (advice.remedies ?? []).flatMap(remedy => {
    const offer = offerOf(offers, remedy)
    if (offer === null) return []
    return remedy.when
      ? `If ${messageText(toMessage(remedy.when))}, ${offer}`
      : offer.replace(/^./, first => first.toUpperCase())
  })
  if (sentences.length === 0) return reason
  // A text that ends without a full stop, as an error's does, still ends so. Its last word can then be copied.
  return /[.?!]$/.test(reason) ? `${reason} ${sentences.join('. ')}.` : [reason, ...sentences].join('. ')
}
