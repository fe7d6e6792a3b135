import path from 'node:path'

/** A name for people, as the name of a file. */
export const slug = (name: string) => name.toLowerCase().replace(/[^a-z0-9]+/g, '-')

/** Where everything of one run is kept: `.nexus/last-run`, or a folder of one's own. */
export function runLayout(root: string) {
  const at = (...parts: string[]) => path.join(root, ...parts)
  return {
    root,
    journal: at('chain.jsonl'),
    deployment: at('deployment'),
    manifest: at('manifest.json'),
    /** Who is who on the chain, for a shell. */
    accounts: at('accounts.sh'),
    ports: at('ports.json'),
    outcome: at('outcome.json'),
    /** HTML, one page per AEP. */
    page: (name: string) => at('pages', `${slug(name)}.html`),
    /** Terms documents, one per cover. */
    terms: (name: string) => at('terms', `${slug(name)}.json`),
    /** What the people of a story write for their commands. */
    files: (...parts: string[]) => at('files', ...parts),
    log: (name: string) => at('logs', `${name}.log`),
    operator: (index: number) => {
      const folder = at('operators', String(index))
      return {
        folder,
        config: path.join(folder, 'relayer.json'),
        keystore: path.join(folder, 'keystore.json'),
        passphrase: path.join(folder, 'passphrase'),
        pqKey: path.join(folder, 'ml-dsa-65.pem'),
        store: path.join(folder, 'packs'),
        database: path.join(folder, 'relayer.db'),
      }
    },
    observatory: { config: at('observatory', 'observatory.json'), folder: at('observatory') },
    forgingObservatory: { config: at('forging-observatory', 'observatory.json'), folder: at('forging-observatory') },
    keeper: {
      config: at('keeper', 'keeper.json'),
      folder: at('keeper'),
      keystore: at('keeper', 'keystore.json'),
      passphrase: at('keeper', 'passphrase'),
      database: at('keeper', 'keeper.db'),
    },
    /** The key of a household whose complaint waits to be followed with docs/how-to/complaint.md. */
    household: { keystore: at('household', 'keystore.json'), passphrase: at('household', 'passphrase') },
    /** Of payments by bank and phone. Names of people are only in `bank`, `phones` and, encrypted, in `vaults`. */
    payments: (...parts: string[]) => at('payments', ...parts),
    railDocuments: at('rail-documents'),
    /** Of the owner of a river gauge. */
    gauge: (index: number) => at('gauges', String(index)),
    /** The gateway that switches a siren. */
    village: at('village'),
    /** The web pages, built. */
    web: at('web'),
    /** The demo's controls, built. */
    controls: at('controls'),
    indexer: at('indexer'),
    gasPayer: at('gas-payer', 'gas-payer.db'),
  }
}
export type RunLayout = ReturnType<typeof runLayout>
