import { inputError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import { OTHERS_NUMBER } from '../register/identity.ts'
import type { OpenVault } from '../vault/types.ts'
import { openVault } from '../vault/vault.ts'
import { addNewest, findDeath, type OfficerAct, requireInsured } from './deaths.ts'

/** Gives a person a new phone number. @param request.isShared an officer has confirmed that two people use it @throws NexusError `not-allowed` */
export async function changeNumber(
  store: Store,
  vault: OpenVault,
  request: OfficerAct & { to: string; bank?: string; isShared: boolean },
): Promise<void> {
  const { person, to, bank = '', by, at } = request
  // These were about the old number.
  const {
    phone: _phone,
    nameCheck: _nameCheck,
    sanctions: _sanctions,
    isConfirmed: _isConfirmed,
    ...own
  } = requireInsured(vault, person)
  if (findDeath(store, vault, person))
    throw inputError('not-allowed', 'this person is recorded as deceased: name an heir, or undo the death')
  if (to === own.to) return
  if (!request.isShared && openVault(vault.folder, vault.keyFile).peopleAt(to).length > 0)
    throw inputError('not-allowed', `${OTHERS_NUMBER}: correct it, or confirm that they share it`)
  await addNewest(vault, { ...own, to, bank, by, at })
}
