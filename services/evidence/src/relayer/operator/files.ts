/** Names in an operator's folder. */
export const operatorFiles = {
  config: 'relayer.json',
  registration: 'operator.json',
  card: 'card.json',
  keystore: 'keystore.json',
  passphrase: 'passphrase',
  pqKey: 'ml-dsa-65.pem',
  certificate: 'own.pem',
  certificateKey: 'own.key',
  authorities: 'operators.pem',
  database: 'relayer.db',
  packs: 'packs',
} as const
