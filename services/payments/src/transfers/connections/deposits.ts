/** What a seller needs of a provider to collect premiums, and to give them back. Amounts are in the currency's smallest unit. */

/** Amounts are multiples of `step`. */
export interface Limits {
  min: bigint
  max: bigint
  step: bigint
}

/** How a payer gets the prompt for her PIN. */
export interface PinPrompt {
  /** No prompt appears until she follows the steps. Otherwise they bring back a prompt that she missed. */
  isManual: boolean
  /** What she dials, such as `*115#`. */
  shortCode: string | null
  /** The phone company's instructions by language, such as `en`. */
  steps: Readonly<Record<string, readonly string[]>>
}

/** The phone company of a number, and what it allows. */
export interface Wallet {
  network: string
  deposit: Limits
  refund: Limits
  payout: Limits
  /** It rejects deposits for now. A member who has paid her cooperative needs none. */
  isOffline?: boolean
}

/** `pending` also stands for a status that we do not know. A `reason` is the provider's failure code: see `explainFailure`. */
export type Report =
  | { status: 'completed'; amount: bigint; receipt?: string }
  | { status: 'failed'; reason: string }
  | { status: 'pending' }
  | { status: 'not-found' }

/** Every method is safe to repeat, and throws a retryable NexusError if the answer is not clear. */
export interface Deposits {
  /** @param network the phone company's name, or empty @returns why this number cannot pay, or else its wallet */
  findWallet(phone: string, network: string): Promise<Wallet | string>
  /** Makes the phone ask for the PIN. @returns the failure code of a rejection, or null */
  requestDeposit(deposit: {
    sale: string
    phone: string
    network: string
    amount: bigint
    message: string
  }): Promise<string | null>
  checkDeposit(sale: string): Promise<Report>
  /** It goes to the phone that paid, and is never more than was paid. @returns the failure code of a rejection, or null */
  requestRefund(refund: { sale: string; attempt: number; amount: bigint }): Promise<string | null>
  checkRefund(sale: string, attempt: number): Promise<Report>
  /** @param network as in `Wallet` @returns null if the prompt appears by itself, and only once */
  pinPrompt?(network: string): Promise<PinPrompt | null>
  /** What an officer searches for in the provider's dashboard, unless that is the sale's ID. */
  depositId?(sale: string): string
}
