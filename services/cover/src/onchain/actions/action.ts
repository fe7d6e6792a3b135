// Actions that were written by an earlier manual import this path. New ones import the module below.
export * from '@nexus/actions/action'
