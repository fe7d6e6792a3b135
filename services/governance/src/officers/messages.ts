import { defineMessages } from '@nexus/kit/message'

export const say = defineMessages('officer', {
  title: "recoveries of officers' Safes",
  safe: "The officer's Safe",
  operation: 'Recovery',
  cancel: 'Cancel the recovery',
  cancelAbout: 'Keeps the Safe with its present owners. If it needs several signatures, each owner does this in turn.',
  who: 'Only the Safe and its owners can do this.',
  notPending: 'This Safe has no pending recovery with this ID.',
  cancelCall: 'Cancel the recovery of the Safe {safe}.',
  approveCall: 'Agree to cancel the recovery of the Safe {safe}.',
  needsMore: 'The recovery goes on until more owners cancel it too. Signatures still needed: {count}',
  sent: 'It is sent. The recovery is cancelled once it has left your duties.',
  task: 'Cancel the recovery of your Safe {safe}, unless you agree to it. New owners: {added}. Removed owners: {removed}. Signatures needed afterwards: {threshold}',
  otherTask: 'Cancel the calls that are scheduled for your Safe {safe}. They are no ordinary change of owners',
  silent: 'Others can take over the Safe, and sign payments in your place.',
})
