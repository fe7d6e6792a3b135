import type { ProofMessages } from './en.ts'

export const sw: ProofMessages = {
  'proof.result': 'Matokeo',
  'proof.open': 'Kagua kwa faili la uthibitisho',
  'proof.used':
    'Faili la uthibitisho lilionyesha mahali pa kutafuta. Kivinjari chako kimekagua kila hatua kwenye mnyororo.',
  'proof.doubt': 'Faili la uthibitisho lenye makosa linaweza pia kusababisha hili.',
  'proof.none': 'Hakuna mwendeshaji aliyechapisha faili la uthibitisho linalofaa kwa malipo haya.',
  'proof.scan': 'Kagua bila faili la uthibitisho (polepole)',
}
