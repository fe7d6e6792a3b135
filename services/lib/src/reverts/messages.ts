/** The sentences about contracts' errors that pages translate. `NAME.amounts` follows `NAME`, and states the amounts of that error. */
import { defineMessages } from '@nexus/kit/message'

export const say = defineMessages('reverts', {
  ERC20InsufficientBalance: 'The account that pays has too little money. Add money to it, or choose a smaller amount.',
  'ERC20InsufficientBalance.amounts': 'It has {balance}, and needs {needed}.',
  ERC20InsufficientAllowance:
    'Your account has not allowed the contract to take this much. Start again, and allow the full amount in your wallet.',
  'ERC20InsufficientAllowance.amounts': 'It may take {allowance}, and needs {needed}.',
  AccessManagedUnauthorized: 'This account does not have the role that this needs. Choose an account that has it.',
  Brake_Paused: 'Deposits and sales are paused until {until}. Try again after that.',
  Brake_Ended: 'Deposits and sales of this contract have ended permanently. Look for a newer pool.',
  Pause_Paused: 'The contract is paused until {until}. Try again after that.',
  Pools_NoDeposits: 'This pool took deposits until {startsAt}. Choose a pool that has not started yet.',
  Pools_TooMuchSenior: 'There is not enough junior money for so much senior money. Put in less, or choose junior.',
  'Pools_TooMuchSenior.amounts': 'The pool would have {seniorAssets} of senior money, and takes {max} at most.',
  Pools_NotOnSale: 'This cover is on sale only from {from} until {until}. Look for an offer that is on sale now.',
  Pools_SoldOut: 'The pool cannot insure this much any more. Choose a smaller sum, or another offer.',
  'Pools_SoldOut.amounts': 'It would have to insure {coverAssets}, and its limit is {max}.',
  Pools_BudgetSpent:
    'The sponsor’s budget is too small for its part of the price. Choose a smaller sum, or ask the sponsor for more.',
  'Pools_BudgetSpent.amounts': 'Its part is {assets}, and {budgetAssets} are left.',
  Pools_NotAccepted:
    'This pool sells nothing until its seller has agreed to it. Ask the seller, or choose another offer.',
  Pools_NotManager: 'Only the seller can do this. Use the seller’s account, or ask the seller to do it for you.',
  Pools_NotCancellable:
    'This cover cannot be cancelled: its sale has ended, or its offer allows no cancellations. You keep the cover.',
  Pools_NothingToCollect:
    'There is nothing to pay out now. Somebody may have sent it already, so look at the account’s balance.',
  Products_NoCommittee:
    'No operators are appointed who could measure this cover, so it is not sold. Try again once there are some.',
  Facilities_DepositsClosed: 'Deposits were taken here until {closesAt}. Choose a pool that has not started yet.',
  Facilities_NoRoom: 'This layer has no room for so much money. Put in less.',
  'Facilities_NoRoom.amounts': 'It takes {roomAssets} more at most.',
  Distributions_Ended: 'This could be collected until {claimsEndAt}. Ask whoever gave you the link.',
  Rounds_Closed: 'The round took this until {until}.',
  Rounds_TooEarly: 'The round takes this from {from}. Try again then.',
  Rounds_WrongStatus: 'The round does not allow this in its present phase.',
  Rounds_NotRegistered:
    'This account is not registered for the round. Ask the round’s organisers to confirm who you are, and start again.',
  Grievance_TooLate: 'The deadline for this step of the complaint was {deadline}.',
  GovernorAlreadyCastVote: 'This account has already voted, or had no vote when voting began.',
  GovernorUnexpectedProposalState:
    'The proposal’s present state does not allow this, or the same proposal exists already. Look at the rail’s proposals again.',
  'late-vote': 'Voting on this proposal has ended, so it takes no more votes.',
  GovernorInsufficientProposerVotes:
    'Only a member with enough votes can propose. Choose another account, or ask a member.',
  Nvm_NotOpen: 'This decision takes no more votes.',
  Passkeys_Expired: 'Your confirmation was valid until {deadline}. Confirm it again.',
  Passkeys_WrongNonce:
    'Your account has done something else meanwhile. Check what that was before you confirm this again.',
  'done-already': 'Somebody has done this already, so nothing more is needed.',
  'paid-already':
    'Nothing is left to pay or to take now. Somebody may have sent it already, so look at the account’s balance.',
  'moved-on': 'This is not possible at the present stage. Somebody may have taken another step meanwhile.',
  'under-way': 'Somebody has begun the same already, and it is not finished.',
  'money-taken':
    'There is not enough free money or room for this now. Somebody else may have used it meanwhile. Choose a smaller amount.',
  'place-taken': 'Somebody has taken this place, or the last free one. Ask the organisers if that is wrong.',
  'signed-before':
    'This signature was used already, or a newer one has taken its place. Check what was done before you sign again.',
  'evidence-contested': 'Its evidence is disputed, or was found wrong. Open the evidence to see what comes next.',
  Evidence_AlreadyDisputed:
    'Somebody has already disputed this. One dispute is enough, and your bond stays with you. The evidence’s page shows how it goes on.',
  Nvm_NotReady:
    'This decision cannot be carried out now. Somebody may have done that already, or a seat has changed its vote.',
  Nvm_AlreadyCast: 'This seat’s vote is on the chain already.',
  'stopped-already':
    'This part is stopped already, or was stopped a short time ago. The page of the emergency stop shows until when.',
})
