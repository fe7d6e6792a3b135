export { type KnownOrder, knownOrders } from '@nexus/payments/fiat-bridge/known-orders'
