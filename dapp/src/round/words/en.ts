/** Texts of the page of a funding round. The other languages have the same keys. */
export const en = {
  'round.unnamed': 'Funding round',
  'round.pool': 'is added to what people give',
  'round.how':
    'The more people give to a project, the more it gets of this. If only one person gave to it, it gets nothing of it.',
  'round.about': 'About this round',
  'round.applying': 'Projects can apply until {until}. People can give from {from} on.',
  'round.waiting': 'People can give from {from} on.',
  'round.contribution': 'People can give until {until}.',
  'round.review': 'People can no longer give. The projects are checked until {until}.',
  'round.matching': 'People can no longer give. The shares of the projects are computed next.',
  'round.payout': 'The shares of the projects are final, and are paid out.',
  'round.lapsed':
    'No result was final in time, so the projects get no share. They get only what people gave. The rest goes back to where it came from.',
  'round.cancelled': 'This round was cancelled. All money goes back to where it came from.',

  'rules.title': 'Dates and rules',
  'rules.apply': 'Projects apply until',
  'rules.give': 'People give',
  'rules.review': 'Projects are checked until',
  'rules.payout': 'All is paid by',
  'rules.cap': 'Most that one project gets of the pool',

  'projects.title': 'Projects',
  'projects.none': 'No project takes part yet.',
  'project.unnamed': 'Project {number}',
  'project.read': 'Read what it plans',
  'project.given': 'Given by people',
  'project.people': 'People who gave',
  'project.estimate': 'Added from the pool, if the round ended now',
  'project.matched': 'Added from the pool',
  'project.out': 'This project is out of the round. What people gave to it goes back to them.',
  'project.held': 'Payments to this project are stopped until {until}.',
  'project.through-you': 'With your gift, the pool adds {more} more.',

  'apply.title': 'Apply with a project',
  'apply.text':
    'Write what you plan, where, and for whom. The first line is the name of the project. Everybody can read these words, for ever. The account that you send them with gets the money.',
  'apply.words': 'Your project',
  'apply.nothing': 'Write something about your project. Nothing was sent.',
  'apply.done': 'Your application arrived. Those who run the round decide on it.',

  'give.title': 'Give',
  'give.amount': 'Your gift to “{project}”',
  'give.choose': 'Write an amount at one or more projects. One payment is enough for all of them.',
  'give.token': 'Give in',
  'give.text': 'You give {amount}. You can take it back until {until}.',
  'give.nothing': 'Write an amount at one project at least.',
  'give.no-person':
    'In this round each person counts once, so somebody has to confirm who you are. This account is not confirmed. Nothing was sent. Ask those who run the round.',
  'give.other-account':
    'You take part in this round with another account: {account}. Nothing was sent. Choose that one in your wallet.',
  'give.paid-by-other':
    'Somebody else paid what you gave to project {number}, so you cannot add to it. Nothing was sent. Take that gift back first.',
  'give.done': 'Your {amount} arrived in the round. You can take it back until {until}.',

  'mine.title': 'What you gave',
  'mine.none': 'This account has given nothing in this round.',
  'mine.back': 'Take it back',
  'mine.back-text': 'All that you gave to “{project}” comes back to who paid it.',
  'mine.returned': 'Your gift to “{project}” was taken back.',

  'again.title': 'Computed again',
  'again.same':
    'Your browser computed all sums and shares again from what each person gave. The blockchain has the same.',
  'again.differs':
    'The blockchain has other numbers than follow from what people gave. Do not rely on this page, and tell those who run the round.',

  'new.title': 'Open a funding round',
  'new.text': 'People give to projects, and you add money. Nobody can change the dates and rules later.',
  'new.name': 'Name of the round',
  'new.from': 'People give from',
  'new.until': 'People give until',
  'new.cap': 'Most that one project gets of the pool, in percent',
  'new.office': 'Account that accepts projects and confirms residents; leave it empty for your own',
  'new.dates': 'The dates are not in this order, or the first one is over. Nothing was sent.',
  'new.no-power':
    'This account cannot open rounds. The governing institutions allow it by a decision. Nothing was sent.',
  'new.no-service': 'Residents cannot be confirmed on this blockchain, so rounds cannot be opened here.',
  'new.wallet':
    'Your wallet can ask twice: the first time for the list of confirmed residents, which your later rounds use too.',
  'new.done': 'The round is open: go to its page',

  'run.title': 'For those who run the round',
  'run.by-rail': 'The members of the rail “{rail}” accept projects and release payments, by proposals.',
  'run.account': 'Only {account} can do this. Nothing was sent. Choose that account in your wallet.',
  'run.reason': 'Your reason. The blockchain keeps only its hash: keep the words yourself.',
  'run.fund': 'Add money to the pool',
  'run.fund-text': 'What the projects do not get of it comes back to you.',
  'run.funded': '{amount} arrived in the pool.',
  'run.found': 'Recover money that was found',
  'run.found-text':
    'Somebody sent money to the address of this round by a plain transfer. Until the projects have been checked, you can add it to the pool. Later, it goes to the shared fund. Anybody can do this.',
  'run.found-done': 'The money has arrived.',
  'run.applications': 'Applications',
  'run.accept': 'Accept',
  'run.accept-text': 'The project takes part in the round, with exactly the document that it applied with.',
  'run.reject': 'Reject',
  'run.reject-text': 'The project does not take part. It can apply again.',
  'run.exclude': 'Exclude',
  'run.exclude-text':
    'The project is out of the round. What people gave to it goes back to them. This cannot be undone.',
  'run.decided': 'This is decided.',
  'run.attest': 'Confirm a resident',
  'run.attest-text':
    'Then the resident can give. The blockchain gets no name and no number: a pseudonym stands for the person. Your wallet asks for a signature, then to send it. For many residents, open a table.',
  'run.resident': 'Account of the resident',
  'run.person': 'Number of the resident in your register',
  'run.bad-resident': 'The account or the number is missing or not complete. Nothing was sent.',
  'run.attested': 'The resident is confirmed and can give now.',
  'run.list': 'Or a table of many residents, with the columns “account” and “person”',
  'run.list-read': 'Residents in this table: {count}. Your wallet asks once for every 40 who are not confirmed yet.',
  'run.all-attested': 'All residents in this table are confirmed already. Nothing was sent.',
  'run.attested-all': 'The residents are confirmed and can give now.',
  'run.push': 'Compute the shares on the blockchain',
  'run.push-text':
    'Anybody can do this, and nobody can change the result. If the round has very many projects, this page asks for more than one transaction.',
  'run.pushed': 'This is computed.',
  'posts.none':
    'The shares of this round are computed outside of the blockchain, and then posted there. Nobody has done that yet.',
  'posts.right': 'The shares were posted, and your browser has computed the same. They can be challenged until {time}.',
  'posts.wrong': 'Somebody posted wrong shares. Somebody has to challenge them by {time}, with this command:',
  'posts.post': 'Post the shares',
  'posts.post-text':
    'Your browser has computed the shares. Your wallet puts down {bond}, which you get back later. If somebody challenges the shares, you have to answer in time, or the {bond} is lost. The command nexus fund watch answers for you: keep it running until the shares are final.',
  'posts.posted': 'The shares are posted.',
  'posts.apply': 'Make the shares final',
  'posts.apply-text':
    'The posted shares stood, and your browser has computed the same. Now the projects can be paid. Anybody can do this.',
  'run.pay': 'Pay “{project}”',
  'run.pay-text': 'Sends the project what it can get now. Anybody can do this.',
  'run.paid': '{amount} arrived at the project.',
  'run.nothing-due': 'Nothing can be paid to this project now. Nothing was sent.',
  'run.release': 'Release the next part for “{project}”',
  'run.release-text':
    'The project has done what it promised for the next part of its share. Afterwards, anybody can send it the money.',
  'run.forfeit': 'Stop the share of “{project}”',
  'run.forfeit-text':
    'The project has not done what it promised. It keeps what was released, and the rest of its share goes to the shared fund. This cannot be undone.',
  'run.rest': 'Get back what was not used',
  'run.rest-text': 'For those who paid into the pool.',
  'run.no-rest': 'Nothing is left for this account. Nothing was sent.',
} as const

/** A language has every text, or it does not compile. */
export type RoundMessages = Record<keyof typeof en, string>
