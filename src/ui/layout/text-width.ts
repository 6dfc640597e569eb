export { cutTo, textWidth } from '../../engine/text/text-width';
