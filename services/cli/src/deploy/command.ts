import { Command, Option } from 'commander'
import { withWrite } from '../shared/act.ts'
import { withRole } from '../shared/act-by-role.ts'
import { sending, withExample } from '../shared/example.ts'
import { withLook } from '../shared/look.ts'
import { withSigner } from '../shared/signer.ts'
import { withConsent } from '../shared/write.ts'
import { deployAttestations } from './attestations.ts'
import { type DeployOptions, deployContracts } from './contracts.ts'
import { handOver } from './hand-over.ts'
import { deployHearings } from './hearings.ts'
import { type JoinOptions, joinChain } from './join.ts'
import { makeKey } from './key.ts'
import { mintTestToken } from './mint.ts'
import { announceOperators } from './operators.ts'
import { presetNames } from './parameters.ts'
import { stores } from './stores.ts'
import { verifyDeployment } from './verify.ts'

/** Writes signed transactions to a chain, and addresses to a file. */
const withTarget = (command: Command): Command =>
  withConsent(
    withSigner(
      command
        .addOption(new Option('--rpc <url>', 'JSON-RPC URL of the chain').env('NEXUS_RPC'))
        .addOption(
          new Option('--manifest <file>', 'File for the contract addresses')
            .env('NEXUS_MANIFEST')
            .default('manifest.json'),
        ),
    ),
  )

export function command(): Command {
  const deploy = new Command('deploy').description('Deploy Nexus to a public chain or a test network')
  const contracts = withTarget(new Command('contracts'))
    .description(
      'Deploy all contracts, and write their addresses to a file. This is what `nexus deploy` does without a subcommand. It checks the chain first, and shows what it costs. If it is interrupted, run it again: it goes on where it stopped.',
    )
    .option('--parameters <file>', 'Token, times and amounts (JSON, described in docs/deploy.md)')
    .addOption(new Option('--preset <name>', 'Instead of a file: a test token and short times').choices(presetNames))
    .addOption(
      new Option(
        '--join <manifest>',
        'Take institutions, operators, bonds and times from the chain of this manifest, and put them here too. Run it again until it is done',
      ),
    )
    .option('--join-rpc <url>', 'With --join: JSON-RPC URL of that chain')
    .option(
      '--active-from <time>',
      'With --join: when the operators begin here, for which they have posted their bonds',
    )
    .option('--max-fee <gwei>', 'Stop if gas costs more; if left out, also if it costs twice the present fee', '500')
    .action((options: DeployOptions & Partial<JoinOptions>, self: Command) => {
      const isFeeChosen = self.getOptionValueSource('maxFee') !== 'default'
      const { join } = options
      return join ? joinChain({ ...options, join }, isFeeChosen) : deployContracts(options, isFeeChosen)
    })
  deploy.addCommand(
    withExample(
      contracts,
      'deploy contracts --preset testnet --rpc $RPC_URL --keystore key.json --passphrase passphrase',
    ),
    { isDefault: true },
  )
  withExample(
    withLook(deploy.command('verify')),
    'deploy verify --manifest manifest.json --rpc $RPC_URL --sources sources',
  )
    .description(
      'Check that the code of all contracts on chain is the code of this package. Optionally write their sources, so that Sourcify or a block explorer can check it too.',
    )
    .option('--sources <folder>', 'Write the input of the compiler for each contract to this folder (needs a checkout)')
    .action(verifyDeployment)
  withExample(deploy.command('key'), 'deploy key deployer')
    .description('Make a new account for a deployment: an encrypted key and its passphrase, in a folder')
    .argument('<folder>', 'folder for both files')
    .option('--json', 'Print the result as one JSON document')
    .action(makeKey)
  withExample(withRole(deploy.command('operators')), `deploy operators operators/*.json ${sending}`)
    .description(
      'Announce the oracle operators with your own key, before the powers are handed over. Needs the role ANNOUNCING, which the account that deployed has. The first operators begin at once, later ones after a challenge window.',
    )
    .argument('<file...>', 'operator.json of each, as `nexus operator init` wrote it')
    .option('--active-from <time>', 'When they begin, such as 2027-03-01T00:00:00Z (default: as soon as possible)')
    .action(announceOperators)
  deploy.addCommand(stores())
  withExample(
    withTarget(deploy.command('hand-over')),
    'deploy hand-over seats.json --rpc $RPC_URL --keystore key.json --passphrase passphrase',
  )
    .description(
      'Give every power to the six governing institutions, and check on chain that nobody else has one. This cannot be undone. If it is interrupted, run it again.',
    )
    .argument('<file>', 'the seats of the institutions (JSON, described in docs/deploy.md)')
    .action(handOver)
  withExample(
    withTarget(deploy.command('hearings')),
    'deploy hearings calls.json --rpc $RPC_URL --keystore key.json --passphrase passphrase',
  )
    .description(
      'For a network of an earlier version: deploy the contract by which drawn panels decide on evidence, and write the decision that chooses it. Anyone can do this.',
    )
    .argument('<file>', 'file for the calls of the decision, for `nexus nvm open --calls`')
    .action(deployHearings)
  withExample(
    withTarget(deploy.command('attestations')),
    'deploy attestations --rpc $RPC_URL --keystore key.json --passphrase passphrase',
  )
    .description(
      "For a network of an earlier version: add the Ethereum Attestation Service (EAS), which funding rounds need, and register the schema of residents. It uses the chain's own EAS, or deploys one. Anyone can do this.",
    )
    .option('--address <address>', 'Use this EAS contract')
    .action(deployAttestations)
  withExample(
    withWrite(deploy.command('mint')),
    `deploy mint 0x70997970C51812dc3A010C7d01b50e0d17dc79C8 --amount "500 nxUSD" ${sending}`,
  )
    .description('On a test network: give accounts the test token. Anyone can do this.')
    .argument('<address...>', 'Accounts that get it')
    .requiredOption('--amount <amount>', 'What each gets, such as "500 nxUSD"')
    .action(mintTestToken)
  return deploy
}
