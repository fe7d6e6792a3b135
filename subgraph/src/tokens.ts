import { Address, dataSource } from '@graphprotocol/graph-ts'
// Every network has a TermsStore, so this file is generated for any choice of systems.
import { ERC20Metadata } from '../generated/TermsStore/ERC20Metadata'
import { Asset } from '../generated/schema'
import { asset } from './protocol'

/** A token with its symbol and decimals. Never call this for a stranger's: its answer could stop the index. */
function trustedAsset(address: Address): Asset {
  const held = asset(address)
  if (held.symbol !== null) return held
  const token = ERC20Metadata.bind(address)
  const symbol = token.try_symbol()
  if (!symbol.reverted) held.symbol = symbol.value
  const decimals = token.try_decimals()
  if (!decimals.reverted) held.decimals = decimals.value
  held.save()
  return held
}

/** A token that anyone can name. It is asked only if the deployment's manifest lists it. */
export function namedAsset(address: Address): Asset {
  const listed = dataSource.context().get('assets')
  return listed !== null && listed.toString().includes(address.toHexString()) ? trustedAsset(address) : asset(address)
}
