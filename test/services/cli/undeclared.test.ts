import { commands } from '@nexus/cli/commands'
import { leavesOf } from '@nexus/cli/reference'
import { actionsOf } from '@nexus/cli/shared/define'
import { expect } from 'chai'

const under = (group: string, ...names: string[]) => names.map(name => `${group} ${name}`)

/** The commands that send without a declared action, by the reason. Declare an action before you add a command here. */
const UNDECLARED: Record<string, string[]> = {
  'It serves frozen contracts, which get no new actions.': [
    ...under('cover', 'settle', 'cancel'),
    ...under('policy', 'settle', 'lapse', 'hold'),
    ...under('pool', 'leave', 'pay-out'),
    ...under(
      'fund',
      'post',
      'challenge',
      'answer',
      'answerer',
      'conclude',
      'expire',
      'settle',
      'collect',
      'pay-commons',
    ),
  ],
  'It deploys contracts or follows a file step by step, which is no fixed list of calls.': [
    ...under('deploy', 'apply', 'contracts', 'operators', 'hand-over', 'hearings', 'pools', 'attestations'),
    ...under('feed', 'open', 'gateway'),
    ...under('round', 'gate', 'teller'),
    'rail apply',
    'residents open',
  ],
  'It runs the action of whichever duty it is given.': ['duty'],
  'It shares the planner of a function of the SDK, whose input is richer than the fields of an action.': [
    ...under('pool', 'create', 'accept', 'facility', 'sponsor', 'cancel'),
    'round open',
    ...under('residents', 'load', 'vote'),
  ],
  'It makes the calls of a proposal, and then shares the planner of `rail.propose`.': [
    ...under('rail', 'propose', 'spend', 'budget', 'fee', 'represent', 'enable', 'disable', 'endorse', 'subsidise'),
    ...under('rail', 'fund-plan', 'facility', 'open-round', 'fund-round', 'review', 'release', 'join'),
    ...under('rail', 'join-index', 'leave-index'),
  ],
  'It shares the planner of `nvm.pause`, opens a decision through `nvm.open`, or makes the same calls as the admin.': [
    'nvm brake',
  ],
  'It sends many steps at once, where the action takes one.': [
    ...under('round', 'attest', 'review', 'remove'),
    'feed pay',
    'nip submit-standards',
  ],
  'It makes the call of a role. Seats decide on that call by a proposal, which is a declared action.': [
    ...under('commons', 'award grant', 'award stream', 'award pledge', 'award compensation', 'revoke', 'announce'),
    ...under('registry', 'certify', 'open-case', 'suspend', 'suspend-urgently', 'confirm', 'dismiss', 'delist'),
    ...under('complaint', 'set-terms', 'arbiters set-bond'),
    ...under('credential', 'issuer add', 'issuer remove'),
    'nip ratify',
  ],
  'It reads or writes files beside its calls, such as a mandate, a plan, a key or a signed document.': [
    ...under('agent', 'sign', 'buy', 'agree', 'refuse', 'end'),
    ...under('station', 'announce', 'calibrate', 'record-check'),
    ...under('credential', 'issue', 'record'),
    ...under('rail', 'charter publish', 'attest'),
    'registry propose',
    'residents replace-letter',
    'round relay',
    'nvm break-glass',
    'pack publish',
    'plan fund',
    'complaint cite',
  ],
  'An admin sends it, or prints it for the seats. Their proposal is a declared action, and finds its feeds with the same function.':
    under('registry', 'stop-feeds', 'resume-feeds'),
  'Its page makes the same call, and the SDK has no such function.': ['pool end', 'credential revoke'],
  'It does by hand what the keeper does by itself. No page or function of the SDK has this step.': [
    ...under('complaint', 'award', 'miss', 'forward'),
    'feed deliver',
  ],
  'Only this command has the step, so there is no second check to keep alike. The contract refuses what is wrong.': [
    ...under('fiat', 'deposit', 'withdraw', 'unpaid', 'apply'),
    ...under('registry', 'withdraw', 'name-maintainer', 'link-feed', 'enforce'),
    ...under('round', 'index', 'revoke', 'void'),
    ...under('complaint', 'give', 'strike'),
    'residents set-clerk',
    'distribution rest',
  ],
  'It makes test tokens, which have no value.': ['deploy mint'],
}

describe('a command that sends', () => {
  it('comes from a declared action, or is listed with its reason', async () => {
    const groups = await Promise.all(
      Object.values(commands).map(async ({ load }) => leavesOf((await load()).command())),
    )
    const undeclared = groups
      .flat()
      .filter(({ command }) => ['--yes', '--keystore'].every(flag => command.options.some(({ long }) => long === flag)))
      .filter(({ command }) => !actionsOf.has(command))
      .map(({ name }) => name)
    const listed = Object.values(UNDECLARED).flat()
    expect({
      neitherDeclaredNorListed: undeclared.filter(name => !listed.includes(name)),
      goneOrDeclaredNow: listed.filter(name => !undeclared.includes(name)),
    }).to.deep.equal({ neitherDeclaredNorListed: [], goneOrDeclaredNow: [] })
  })
})
