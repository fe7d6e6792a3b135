import { fromHex, type Hex } from '@nexus/kit/canonical'
import type { Report } from '@nexus/kit/report'
import { z } from 'zod'
import { hash, packFields, sealPack } from './pack.ts'

/** A payment committee's answers about a provider's orders. They name no person, so anybody may read them. */
export const answersSchema = z.strictObject({
  ...packFields,
  answers: z
    .array(z.strictObject({ orderId: hash, isPaid: z.boolean() }))
    .min(1)
    .max(10_000),
})
export type Answers = z.infer<typeof answersSchema>

const seal = (pack: Answers) =>
  sealPack(
    pack,
    pack.answers.map(({ orderId, isPaid }) => Buffer.concat([fromHex(orderId), Uint8Array.of(isPaid ? 1 : 0)])),
  )

/** The root of the pack: everybody who has the answers can compute it. */
export const aepIdOf = (answers: Answers): Hex => seal(answers).aepId

/** The report that the members of the committee sign. */
export const reportOf = (answers: Answers, configVersion: number): Report => seal(answers).reportOf(configVersion)

/** Proves single answers of a pack. @returns an answer as `FiatOrders.answer` takes it */
export function proverOf(answers: Answers) {
  const { prove } = seal(answers)
  const places = new Map(answers.answers.map(({ orderId }, place) => [orderId, place] as const).reverse())
  return (orderId: Hex) => {
    const place = places.get(orderId) ?? -1
    const answer = answers.answers[place]
    if (!answer) throw new Error(`no answer on ${orderId}`)
    return { ...prove(place), isPaid: answer.isPaid }
  }
}
