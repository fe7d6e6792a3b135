/** How a group is sold its cover, and how its members are paid. Few accounts need it, so pages load the plans only when they run. */

import { defineAction } from '@nexus/actions/action'
import { addressField, hashField, numberField, optionalField, textField } from '@nexus/actions/fields'
import { riskField } from '@nexus/actions/risk'
import { MAX_MEMBERS } from '@nexus/kit/shared-limit'
import { say } from '../holders/messages.ts'

const allowUnmeasured = riskField(say('allowUnmeasured'))

export const buyForGroup = defineAction({
  name: 'holder.buyForGroup',
  title: say('buyForGroup'),
  about: say('buyForGroupAbout'),
  who: say('groupSeller'),
  done: say('groupBought'),
  fields: { cover: hashField(say('groupCover')), allowUnmeasured },
  plan: async (context, input) =>
    (await import('./sale.ts')).planPurchaseForGroup(context, input.cover, input.allowUnmeasured),
})

export const joinGroup = defineAction({
  name: 'holder.joinGroup',
  title: say('joinGroup'),
  about: say('joinGroupAbout'),
  who: say('groupPayer'),
  done: say('groupJoined'),
  fields: {
    cover: hashField(say('groupCover')),
    member: optionalField(textField(say('member'), 200)),
    allowUnmeasured,
  },
  plan: async (context, input) => (await import('./sale.ts')).planJoining(context, input),
})

export const allotToMembers = defineAction({
  name: 'holder.allot',
  title: say('allot'),
  about: say('allotAbout'),
  who: say('anyone'),
  done: say('allotted'),
  fields: { cover: hashField(say('sharedCover')) },
  plan: async (context, { cover }) => (await import('./plan.ts')).planAllotment(context, cover),
})

export const collectFromGroup = defineAction({
  name: 'holder.collectFromGroup',
  title: say('collect'),
  about: say('seatCollectAbout'),
  who: say('seatCollector'),
  done: say('collected'),
  fields: {
    cover: hashField(say('sharedCover')),
    seat: numberField(say('seat'), 0, MAX_MEMBERS),
    receiver: optionalField(addressField(say('seatReceiver'))),
  },
  plan: async (context, { cover, seat, receiver }) =>
    (await import('./plan.ts')).planSeatCollection(context, { coverId: cover, seat, receiver }),
})
