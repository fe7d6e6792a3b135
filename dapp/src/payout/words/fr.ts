import type { ProofMessages } from './en.ts'

export const fr: ProofMessages = {
  'proof.result': 'Le résultat',
  'proof.open': 'Vérifier avec un fichier de preuve',
  'proof.used': 'Un fichier de preuve a indiqué où chercher. Votre navigateur a vérifié chaque étape sur la chaîne.',
  'proof.doubt': 'Un fichier de preuve erroné peut aussi en être la cause.',
  'proof.none': 'Aucun opérateur n’a publié de fichier de preuve utilisable pour ce paiement.',
  'proof.scan': 'Vérifier sans fichier de preuve (lent)',
}
