/** What Nexus contributes to controls of NIST SP 800-53 revision 5. A claim says no more than its tests show. */

export interface Control {
  id: string
  claim: string
  /** Of docs/reference/invariants.md. */
  invariants: readonly string[]
  tests: readonly { file: string; title: string }[]
  /** What the operator must do. */
  duty: string
}

/** Update this with the list: OSCAL readers tell versions apart by it. */
export const CONTROLS_MODIFIED = '2026-12-28T10:00:00Z'

export const controls: readonly Control[] = [
  {
    id: 'ac-2',
    claim:
      'After the first, a login made on the payment desk works only once a login other than its inviter confirms it. Ending a login ends its access.',
    invariants: ['INV-PAY-30'],
    tests: [
      {
        file: 'test/services/payments/desk-access.test.ts',
        title: 'keeps an administrator from using a second login alone (INV-PAY-30)',
      },
    ],
    duty: 'Check that each login is a different person: the first invitation, and those made in the terminal, need no confirmation. Decide who gets each role. Review the logins regularly, and remove those of people who leave.',
  },
  {
    id: 'ac-3',
    claim:
      'Apart from joining, signing in and out, and the style sheet, each route of the payment desk opens only to its roles. A passkey account makes only calls that its passkey signed.',
    invariants: ['INV-PAY-31', 'INV-KEY-1'],
    tests: [
      {
        file: 'test/services/payments/desk-access.test.ts',
        title: 'opens each route only to its roles, and takes only its own forms (INV-PAY-31)',
      },
      {
        file: 'test/contracts/passkeys/accounts.test.ts',
        title: 'INV-KEY-1: does nothing that its passkey did not sign',
      },
    ],
    duty: "Restrict access to the hosts, their files and their databases. Hand the deployer's powers over to the seats.",
  },
  {
    id: 'ac-7',
    claim: 'Five wrong passwords pause a login of the payment desk for 15 minutes.',
    invariants: [],
    tests: [
      {
        file: 'test/services/payments/desk-access.test.ts',
        title: 'ends sessions, and pauses after five wrong passwords',
      },
    ],
    duty: 'Require passwords: they are optional for logins made in the terminal. Check that these fixed limits meet your policy, and limit logon attempts on the hosts.',
  },
  {
    id: 'au-9',
    claim: 'A watcher of the transparency log detects an entry that was changed or dropped after it saw it.',
    invariants: [],
    tests: [{ file: 'test/services/evidence/log/log.test.ts', title: 'cannot change or drop what somebody has seen' }],
    duty: "Have another party watch the log. Protect the services' logs and the desk's access log yourself.",
  },
  {
    id: 'au-12',
    claim:
      'The payment desk records who invited or confirmed a login, and who saw, rejected, sent or downloaded payments.',
    invariants: [],
    tests: [
      {
        file: 'test/more/dapp/desk.test.ts',
        title: 'has logged who did what, and left no payee readable on the disk (INV-PAY-33)',
      },
    ],
    duty: 'Collect, keep and review the access log and the logs of hosts and services.',
  },
  {
    id: 'cm-5',
    claim: 'A governance decision executes only the calls that it was opened with, and all of them or none.',
    invariants: [],
    tests: [
      {
        file: 'test/contracts/governance/nvm/decisions.test.ts',
        title: 'executes only its own calls in its own context',
      },
      {
        file: 'test/contracts/governance/nvm/decisions.test.ts',
        title: 'does all of its calls or none, and says which failed',
      },
    ],
    duty: "Give the seats to independent institutions. Control changes to the nodes' software and configuration.",
  },
  {
    id: 'cm-8',
    claim:
      "The generator of a release's bill of materials lists the libraries that the build reports, and fails if it cannot name one.",
    invariants: [],
    tests: [
      {
        file: 'test/services/evidence/log/release.test.ts',
        title: 'has what is in the package, and the same for the same commit',
      },
      { file: 'test/services/evidence/log/release.test.ts', title: 'fails rather than leave one out' },
    ],
    duty: 'Add hosts, Node.js and outside services to your inventory, and watch all of it for vulnerabilities.',
  },
  {
    id: 'cp-9',
    claim:
      "A node's backup leaves out the secret files that its configuration names, and copies of them. A backup with a changed or missing file is refused.",
    invariants: [],
    tests: [
      {
        file: 'test/services/runtime/backup/backup.test.ts',
        title: 'have no secret under any name, and say what they leave out',
      },
      {
        file: 'test/services/runtime/backup/backup.test.ts',
        title: 'are refused if any file has changed or is missing',
      },
    ],
    duty: 'Schedule backups, encrypt them, protect them against deliberate changes and keep them off site. Keep the secrets separately.',
  },
  {
    id: 'cp-10',
    claim:
      "A node's keys, data and databases can be restored from a backup, and the restore lists the secrets, sources and bridge state that it lacks. A relayer notices a database that lacks an anchor which it signed.",
    invariants: ['INV-REL-16'],
    tests: [
      {
        file: 'test/services/runtime/backup/backup.test.ts',
        title: 'bring back keys, data and databases after the loss of the disk, and ask for exactly the rest',
      },
      {
        file: 'test/services/evidence/relayer/recovery.test.ts',
        title: 'finds out by itself: it signed an anchor that the database does not know',
      },
    ],
    duty: 'Set recovery objectives, and rehearse a restore.',
  },
  {
    id: 'ia-2',
    claim: 'Once a ledger has a login, a name alone approves no payment.',
    invariants: ['INV-PAY-8'],
    tests: [
      {
        file: 'test/services/cli/pay.test.ts',
        title: 'approves on a page, and not by name alone, once somebody has a login (INV-PAY-8)',
      },
    ],
    duty: 'Create a login for each person before the first payment, and verify who receives it.',
  },
  {
    id: 'ia-11',
    claim: 'On the payment desk, the session of a login with a password ends after 30 idle minutes, or after 12 hours.',
    invariants: [],
    tests: [
      {
        file: 'test/services/payments/desk-access.test.ts',
        title: 'ends sessions, and pauses after five wrong passwords',
      },
    ],
    duty: 'Require passwords: they are optional for logins made in the terminal. Check that these fixed limits meet your policy, and lock unattended devices.',
  },
  {
    id: 'sc-5',
    claim:
      'A relayer refuses oversized requests, and limits the packs that wait. A service hangs up on a caller that sends too slowly.',
    invariants: ['INV-REL-8'],
    tests: [
      { file: 'test/services/evidence/relayer/hostile.test.ts', title: 'refuses a body that is larger than it takes' },
      {
        file: 'test/services/evidence/relayer/hostile.test.ts',
        title: 'holds a few packs that it cannot judge yet, and refuses more until it can',
      },
      {
        file: 'test/services/runtime/transport.test.ts',
        title: 'hangs up on a caller that sends a byte at a time, and goes on serving others',
      },
    ],
    duty: 'Protect the network against floods, and configure several RPC endpoints.',
  },
  {
    id: 'sc-7',
    claim: 'With mutual TLS, a service neither serves nor calls a peer whose certificate it does not trust.',
    invariants: [],
    tests: [
      {
        file: 'test/services/runtime/transport.test.ts',
        title: 'does not serve a stranger, nor one without a certificate',
      },
      { file: 'test/services/runtime/transport.test.ts', title: 'does not talk to a server that is a stranger' },
    ],
    duty: 'Turn mutual TLS on, and restrict inbound and outbound traffic with a firewall.',
  },
  {
    id: 'sc-12',
    claim:
      "Nexus writes standard encrypted keystores, and refuses a passphrase or ML-DSA key file that all users can read. By default, a payment ledger's key is kept outside its folder.",
    invariants: ['INV-PAY-20'],
    tests: [
      {
        file: 'test/services/runtime/keystore.test.ts',
        title: 'writes a keystore that ethers unlocks, with the names of the standard',
      },
      { file: 'test/services/runtime/keystore.test.ts', title: 'refuses secrets that others may read' },
      {
        file: 'test/services/payments/privacy/encryption.test.ts',
        title: 'is encrypted from the start, with a private key outside its folder',
      },
    ],
    duty: 'Define how keys are held, rotated and destroyed. Protect those that Nexus does not encrypt: ML-DSA, TLS and ledger keys, and keys in environment variables.',
  },
  {
    id: 'sc-13',
    claim:
      "Operators' receipts carry ES256K and ML-DSA-65 signatures that other implementations verify. An evidence pack with a changed byte fails verification.",
    invariants: ['INV-AEP-2', 'INV-AEP-8'],
    tests: [
      {
        file: 'test/services/evidence/aep/receipt.test.ts',
        title: 'has an ES256K signature that node:crypto verifies, and takes one of node:crypto with low s',
      },
      {
        file: 'test/services/evidence/aep/receipt.test.ts',
        title: 'has an ML-DSA-65 signature that @noble/post-quantum verifies, and takes one of theirs',
      },
      {
        file: 'test/services/evidence/aep/verify.test.ts',
        title: 'fails a small pack with any one byte of its zip changed',
      },
    ],
    duty: 'Decide whether these algorithms meet your policy. Nexus has no FIPS 140 validation.',
  },
  {
    id: 'sc-39',
    claim:
      'The code of an evidence pack runs only after the pack is verified, and is stopped if it exceeds its time or its JavaScript heap.',
    invariants: ['INV-AEP-6'],
    tests: [
      {
        file: 'test/services/evidence/aep/recompute.test.ts',
        title: 'does not run code of a pack that is not in order',
      },
      { file: 'test/services/evidence/aep/recompute.test.ts', title: 'when it never ends' },
      { file: 'test/services/evidence/aep/recompute.test.ts', title: 'when it takes all memory' },
    ],
    duty: 'Run each service as its own user or container with a memory limit, and keep Node.js patched.',
  },
  {
    id: 'si-12',
    claim: 'The files of an encrypted ledger show no payee, and erasing a finished payout leaves no row of its payees.',
    invariants: ['INV-PAY-20'],
    tests: [
      {
        file: 'test/services/payments/privacy/audit.test.ts',
        title: 'no byte of the ledger spells a person; the export has it all, and erasing leaves no row',
      },
    ],
    duty: 'Set retention periods, and erase ledgers, exports and backups when they end. Nothing on a chain can be erased.',
  },
]
