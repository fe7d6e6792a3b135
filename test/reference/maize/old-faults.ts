/** Faults of earlier releases. Each is put back as the installed package loads, to show that the checker catches it. */
import type { OldFault } from '../engine/run.ts'

export const OLD_FAULTS: Record<string, OldFault> = {
  /** No seat heard of a dispute, so silence upheld the lie. */
  'untold-dispute': {
    seed: 2,
    troubles: ['lie'],
    patches: [['one.isOpen ? findDisputeDuty(context, one)', 'one.isOpen ? []']],
    caughtAt: '2027: flowering',
    because: /to be void/,
  },
  /** A spent quota raised no alarm. */
  'silent-quota': {
    seed: 2,
    troubles: ['quota-spent'],
    patches: [['Map.groupBy(chains, ({ chainId }) => chainId).values()', '[]']],
    caughtAt: '2027: sowing',
    because: /anybody to be told of quota-spent/,
  },
  /** A day without a value counted as dry, and paid. */
  'gaps-are-dry': {
    seed: 11,
    troubles: ['lost-days'],
    patches: [
      [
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
      ['const scope = plainWords(cooperative)', "const scope = (id === '1' ? 'all' : cooperative)"],
      ['known.to !== listed.to &&', 'false &&'],
      ['if (other !== void 0) {', 'if (false) {'],
      ['if (isMistyped)', 'if (true)'],
      ['replaced = findReplaced(found)', 'replaced = []'],
      ['left -= sale.sumAmount', 'continue'],
    ],
    caughtAt: "2027: compare the farmers' money",
    because: /the phone/,
  },
  /** Operators earned nothing by default. */
  'unpaid-operators': {
    seed: 2,
    troubles: [],
    patches: [['return operatorsPercent > 0 &&', 'return false &&']],
    caughtAt: "2027: compare the operators' fees",
    because: /the fees of cover/,
  },
}
