/** What the confirmation says of calls that only the pages plan, and that `describe.ts` does not decode. */
import { defineMessages } from '@nexus/kit/message'

export const sentenceOf = defineMessages('wallet', {
  stopAgent: 'Stop the agent: it can buy nothing more for you',
  agreeToAgent: 'Say yes to the agent: pay {price} for a cover of {sum} for {holder}',
  refuseAgent: 'Say no to the agent: it cannot make this purchase',
  supportRecovery: 'Agree that the new passkey takes over the account {account}',
  withdrawSupport: 'Take back your agreement to a new passkey for {account}',
  trust: 'Let {threshold} of these {count} trusted people recover your account, after {delay}',
  trustNobody: 'Remove all trusted people: nobody can recover your account then',
  stopRecovery: 'Stop the recovery of your account',
  carryOrder: 'Send the order that {account} has signed. You pay only the network fee',
  openDistribution: 'Set up the payment to the households on the list',
  collectDistribution: 'Fetch the payout for the households on the list',
  payHousehold: 'Pay {account} its share',
  payHouseholds: 'Pay {count} households their shares',
  issueCredential: 'Issue a credential to {holder}, valid until {until}',
  revokeCredential: 'Revoke the credential of {holder}, permanently',
  approvePayments: 'Approve payments to people: {count}',
  cancelCover: 'Cancel cover {id}, for a part of its premium',
  askToLeave: 'Ask to take {amount} out of the pool',
  withdraw: 'Take out what is ready for you',
  collectHeldBack: 'Collect what an earlier season held back',
  endSeason: 'End the season of the pool, and open the next',
  postResult: 'Post the result of the round, with a bond of {bond}',
  concludeResult: 'Make the posted result final, and return its bond',
  adoptResult: 'Apply the final result to the round',
})
