/** The name under which the package has a module of others. Under its own name, our part of ethers would hide the user's from `nexus/typechain`. */
export const bundledName = (specifier: string): string => specifier.replace(/^ethers(?=\/|$)/, 'bundled-ethers')
