import { bad, type Finding, good, warning } from '@nexus/runtime/doctor/finding'
import type { MemberConfig } from '../../formats/config/bridge.ts'

/** A store that fails while the member runs raises `publishing-late`. */
export function examineLists({ lists = {} }: Pick<MemberConfig, 'lists'>): Finding {
  if (!lists.publishers?.length)
    return bad(
      'lists',
      'no officer can have the list of a run stored',
      'Add their address to lists.publishers: `nexus fiat order` names it when it is refused.',
    )
  return lists.publish
    ? good('lists', `published at ${lists.publish.publicUrl}`)
    : warning(
        'lists',
        'strangers cannot read the lists of this member',
        "Copy the relayer's `publish` to lists.publish.",
      )
}
