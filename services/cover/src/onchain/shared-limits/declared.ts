/** What anybody does to pay the members of a group. Few accounts need it, so pages load the plans only when they run. */

import { defineAction } from '@nexus/actions/action'
import { addressField, hashField, numberField, optionalField } from '@nexus/actions/fields'
import { MAX_MEMBERS } from '@nexus/kit/shared-limit'
import { say } from '../holders/messages.ts'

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
