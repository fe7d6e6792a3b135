import type { PinPrompt } from '@nexus/payments/provider'
import { z } from 'zod'

/** pawaPay has given the short code with the channel, and with each step. */
const variables = z.object({ shortCode: z.string().optional() }).nullish()
const channel = z.object({
  type: z.string(),
  variables,
  instructions: z.record(z.string(), z.array(z.object({ text: z.string(), variables }))).default({}),
})

/** The fields of a deposit in `/v2/active-conf`. Instructions in an unknown form stop no payment. */
export const pinFields = z.object({
  pinPrompt: z.string().nullish(),
  pinPromptRevivable: z.boolean().nullish(),
  pinPromptInstructions: z
    .object({ channels: z.array(channel) })
    .nullish()
    .catch(null),
})

export function readPinPrompt(fields: z.infer<typeof pinFields>): PinPrompt | null {
  const isManual = fields.pinPrompt === 'MANUAL'
  if (!isManual && !fields.pinPromptRevivable) return null
  const channels = fields.pinPromptInstructions?.channels ?? []
  const chosen = channels.find(({ type }) => type === 'USSD') ?? channels[0] // a basic phone has no app
  const languages = Object.entries(chosen?.instructions ?? {})
  const codes = [chosen, ...languages.flatMap(([, steps]) => steps)].map(one => one?.variables?.shortCode)
  return {
    isManual,
    shortCode: codes.find(Boolean) ?? null,
    steps: Object.fromEntries(languages.map(([language, steps]) => [language, steps.map(({ text }) => text)])),
  }
}
