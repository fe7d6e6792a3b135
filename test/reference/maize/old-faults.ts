/** Faults of earlier releases. Each is put back as the installed package loads, to show that the checker catches it. */
import type { OldFault } from '../engine/run.ts'

export const OLD_FAULTS: Record<string, OldFault> = {
  /** No seat heard of a dispute, so silence upheld the lie. */
  'untold-dispute': {
    seed: 2,
    troubles: ['lie'],
    patches: [['governance/src/disputes/duties/seat', 'one.isOpen ? findDisputeDuty(context, one)', 'one.isOpen ? []']],
    caughtAt: '2027: flowering',
    because: /to be void/,
  },
  /** A spent quota raised no alarm. */
  'silent-quota': {
    seed: 2,
    troubles: ['quota-spent'],
    patches: [['runtime/src/node/checks', '[...ofChains,', '[']],
    caughtAt: '2027: sowing',
    because: /anybody to be told of quota-spent/,
  },
  /** A day without a value counted as dry, and paid. */
  'gaps-are-dry': {
    seed: 11,
    troubles: ['lost-days'],
    patches: [
      [
        'evidence/src/packs/compute',
        'parse(bytes, options, name)',
        "parse(Buffer.from(Buffer.from(bytes).toString().replaceAll('null', '0')), options, name)",
      ],
    ],
    caughtAt: "2027: compare the farmers' money",
    because: /the phone/,
  },
  /** Two lists had a member 1. One paid the premium, and the other got her payout. */
  'shared-ids': {
    seed: 2,
    troubles: [],
    patches: [
      [
        'payments/src/people/register/identity',
        'const scope = plainWords(cooperative)',
        "const scope = (id === '1' ? 'all' : cooperative)",
      ],
      ['payments/src/people/register/identity', 'known.to !== listed.to &&', 'false &&'],
      ['payments/src/policies/admission', 'if (other !== undefined)', 'if (false)'],
      ['payments/src/policies/plan', 'if (isMistyped)', 'if (true)'],
      ['payments/src/policies/plan', 'replaced = findReplaced(found)', 'replaced = []'],
      ['payments/src/policies/premiums/subsidy', 'left -= sale.sumAmount', 'continue'],
    ],
    caughtAt: "2027: compare the farmers' money",
    because: /the phone/,
  },
  /** Operators earned nothing by default. */
  'unpaid-operators': {
    seed: 2,
    troubles: [],
    patches: [['cover/src/onchain/pools/pool-file', 'return isAdded ?', 'return false ?']],
    caughtAt: "2027: compare the operators' fees",
    because: /the fees of cover/,
  },
}
