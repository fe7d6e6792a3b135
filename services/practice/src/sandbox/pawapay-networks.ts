/** The state of the phone companies, after https://docs.pawapay.io/v2/docs/deposits. */
import { z } from 'zod'

export const networkSchema = z.strictObject({
  status: z.enum(['OPERATIONAL', 'DELAYED', 'CLOSED']).default('OPERATIONAL'),
  pinPrompt: z.enum(['AUTOMATIC', 'MANUAL']).default('AUTOMATIC'),
})
/** The same for all phone companies. `DELAYED` rejects deposits, and queues payouts and refunds. `CLOSED` rejects all. */
export type NetworkState = z.infer<typeof networkSchema>

export const UNAVAILABLE = 'PROVIDER_TEMPORARILY_UNAVAILABLE'

const variables = { shortCode: '*555*6#' }
const step = (template: string) => ({
  text: template.replace('{{shortCode}}', variables.shortCode),
  template,
  variables,
})
const instructions = {
  en: ['Dial {{shortCode}}', 'Enter PIN'].map(step),
  fr: ['Composez {{shortCode}}', 'Entrez le code PIN'].map(step),
}

export const describePinPrompt = ({ pinPrompt }: NetworkState) => ({
  authType: 'PROVIDER_AUTH',
  pinPrompt,
  pinPromptRevivable: pinPrompt === 'MANUAL',
  ...(pinPrompt === 'MANUAL' && { pinPromptInstructions: { channels: [{ type: 'USSD', instructions }] } }),
})
