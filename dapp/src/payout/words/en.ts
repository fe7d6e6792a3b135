/** Texts about a payout's proof file. The other languages have the same keys. */
export const en = {
  'proof.result': 'The result',
  'proof.open': 'Check with a proof file',
  'proof.used': 'A proof file said where to look. Your browser checked each step against the chain.',
  'proof.doubt': 'A wrong proof file can also cause this.',
  'proof.none': 'No operator has published a usable proof file for this payout.',
  'proof.scan': 'Check without a proof file (slow)',
}
export type ProofMessages = Record<keyof typeof en, string>
