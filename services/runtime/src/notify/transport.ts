/**
 * What became of a message that was handed to a gateway or server.
 * - `refused`: this number cannot be reached. Only this is final.
 * - `unsent`: the gateway takes no message now, such as without credit.
 * - `deferred`: it did not take this message, and may take others.
 * - `unknown`: nobody can tell whether it sent the message.
 */
export type Delivery = 'sent' | 'refused' | 'unsent' | 'deferred' | 'unknown'

export interface Reply {
  delivery: Delivery
  /** What keeps the message back, and the remedy. It never quotes the gateway, whose replies have phone numbers. */
  problem?: string
}

/** Hands messages to a mail server, a webhook or an SMS gateway. */
export interface Transport<Message> {
  send(message: Message): Promise<Reply>
  /** The receiver drops a second message with the same ID. */
  knowsCopies?: boolean | undefined
}
